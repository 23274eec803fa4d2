// Derives the schemas of a saved session from its types: every reachable field with its type. As a program, it
// records them (`npm run regenerate -- forms`). docs/dev/determinism.md says what to do when one changes.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { API, type Checker, type Type } from 'typescript/unstable/sync';
import { formatVersion } from '../../src/lab/session/saved-session.ts';
import { sha256 } from '../../src/simulation/model/encoding/sha256.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
const lastingFile = new URL('forms/lasting.txt', import.meta.url);
const memoryFile = new URL('forms/memory.txt', import.meta.url);
const constantFile = new URL('../../src/simulation/cluster/memory-form.ts', import.meta.url);

export interface Forms {
  readonly lasting: string;
  readonly memory: string;
}

export function recordedForms(): Forms {
  return { lasting: readFileSync(lastingFile, 'utf8'), memory: readFileSync(memoryFile, 'utf8') };
}

/** What `memoryForm` must be. */
export function nameOf(memory: string): string {
  return sha256(memory).slice(0, 12);
}

export function currentForms(): Forms {
  const api = new API({ cwd: root });
  try {
    const snapshot = api.updateSnapshot({ openProjects: [`${root}/tsconfig.json`] });
    const { checker, program } = found(snapshot.getProjects()[0]);
    const declared = (path: string, name: string): Type => {
      const file = found(program.getSourceFile(`${root}/src/${path}`));
      const exported = checker.getExportsOfModule(found(checker.getSymbolAtLocation(file)));
      return checker.getDeclaredTypeOfSymbol(found(exported.find((symbol) => symbol.name === name)));
    };
    const types = declared('simulation/cluster/types.ts', 'SwarmTypes');
    const body = found(checker.getTypeOfSymbol(found(checker.getPropertyOfType(types, 'body'))));
    const lasting = new Description(checker, declared('lab/session/saved-session.ts', 'SessionContent'), {
      without: 'WorldMemory',
      // Of all that can be handed to a machine, only commands come from outside and are in the journal.
      instead: new Map([[body.id, declared('simulation/cluster/types.ts', 'SwarmCommand')]]),
    });
    const memory = new Description(checker, found(lasting.left));
    return { lasting: `format ${formatVersion}\n\n${lasting.text}`, memory: memory.text };
  } finally {
    api.close();
  }
}

function found<T>(value: T | undefined): T {
  if (value === undefined) throw new Error('the compiler does not find the types of a saved session');
  return value;
}

const optionalFlag = 1 << 24;
const containers = /^(?:Readonly)?(Array|Map|Set)$/;
/** Utility types, whose names are not recorded. */
const operators = /^(?:Omit|Partial|Pick|Readonly|Record|WithoutId)$/;
/** A union of more characters than this has a section of its own, if it has a name. */
const longUnion = 60;

interface Exceptions {
  /** The name of a type that is mentioned alone. */
  readonly without?: string;
  /** What stands for a type, by the type's number. */
  readonly instead?: ReadonlyMap<number, Type>;
}

/** Each named type that can be reached from one, with its fields, in alphabetical order. */
class Description {
  readonly text: string;
  /** The type that is mentioned alone. */
  left: Type | undefined;
  readonly #checker: Checker;
  readonly #exceptions: Exceptions;
  /** By the type's number. */
  readonly #names = new Map<number, string>();
  readonly #waiting: Type[] = [];
  /** The unions that are being printed. One that contains itself needs a section. */
  readonly #open = new Set<number>();

  constructor(checker: Checker, root: Type, exceptions: Exceptions = {}) {
    this.#checker = checker;
    this.#exceptions = exceptions;
    this.#print(root);
    const sections = new Set<string>();
    for (let type = this.#waiting.shift(); type !== undefined; type = this.#waiting.shift()) {
      const lines = type.isUnionType()
        ? this.#members(type).map((member) => `| ${member}`)
        : this.#fields(type);
      sections.add([this.#names.get(type.id) ?? '', ...lines].join('\n  '));
    }
    this.text = `${[...sections].sort().join('\n\n')}\n`;
  }

  #print(printed: Type): string {
    const type = this.#exceptions.instead?.get(printed.id) ?? printed;
    const alias = type.getAliasSymbol()?.name ?? '';
    if (type.isUnionType()) {
      if (this.#open.has(type.id)) return alias === '' ? 'itself' : this.#section(type, alias);
      this.#open.add(type.id);
      const members = this.#members(type).join(' | ');
      this.#open.delete(type.id);
      return alias === '' || members.length < longUnion ? members : this.#section(type, alias);
    }
    if (!type.isObjectType() && !type.isIntersectionType()) return this.#checker.typeToString(type);
    const symbol = type.getSymbol()?.name ?? '';
    const [, container] = containers.exec(symbol) ?? [];
    const tuple = this.#checker.isTupleType(type);
    if (container !== undefined || tuple) {
      const held = type.isTypeReference() ? this.#checker.getTypeArguments(type) : [];
      const names = held.map((each) => this.#print(each)).join(', ');
      return tuple ? `[${names}]` : `${container}<${names}>`;
    }
    const name = alias === '' || operators.test(alias) ? symbol : alias;
    if (name === '' || name.startsWith('__')) return `{ ${this.#fields(type).join('; ')} }`;
    return this.#section(type, name);
  }

  #section(type: Type, name: string): string {
    if (name === this.#exceptions.without) this.left = type;
    else if (!this.#names.has(type.id)) {
      this.#names.set(type.id, name);
      this.#waiting.push(type);
    }
    return name;
  }

  #members(type: Type): readonly string[] {
    const types = type.isUnionType() ? type.getTypes() : [];
    return types.map((member) => this.#print(member)).sort();
  }

  #fields(type: Type): readonly string[] {
    const fields = this.#checker.getPropertiesOfType(type).map((property) => {
      const mark = (property.flags & optionalFlag) === 0 ? '' : '?';
      return `${property.name}${mark}: ${this.#print(found(this.#checker.getTypeOfSymbol(property)))}`;
    });
    const indexed = this.#checker
      .getIndexInfosOfType(type)
      .map(({ keyType, valueType }) => `[${this.#print(keyType)}]: ${this.#print(valueType)}`);
    return [...fields, ...indexed].sort();
  }
}

/** @throws Error if the durable schema has changed without a new format version */
function write({ lasting, memory }: Forms): void {
  const [version] = lasting.split('\n');
  const recorded = existsSync(lastingFile) ? readFileSync(lastingFile, 'utf8') : '';
  if (recorded !== lasting && recorded.startsWith(`${version}\n`)) {
    throw new Error(
      `the durable schema of saved sessions has changed, and its ${version} is released: add a migration to src/lab/session/migrations.ts (docs/dev/determinism.md)`,
    );
  }
  writeFileSync(lastingFile, lasting);
  writeFileSync(memoryFile, memory);
  const constant = readFileSync(constantFile, 'utf8');
  writeFileSync(constantFile, constant.replace(/'.*'/, `'${nameOf(memory)}'`));
}

if (process.argv[1] === fileURLToPath(import.meta.url)) write(currentForms());
