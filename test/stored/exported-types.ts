// Prints `programs/types/exports.ts`: a program that derives every type that the exports of a release lead to, with
// indexed access, `Parameters` and `ReturnType`, and asserts what each one is.
// `npx tsx test/stored/exported-types.ts [PACKAGE]` takes the built package in that folder, by default this checkout.

import {
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { API, type Checker, SignatureKind, SymbolFlags, type Type } from 'typescript/unstable/sync';
import { root } from '../support/builds.ts';

const entryPoints = {
  main: 'swarmlab',
  testing: 'swarmlab/testing',
  server: 'swarmlab/server',
  raft: 'swarmlab/raft',
};

const prelude = `import type * as fc from 'fast-check';
${Object.entries(entryPoints)
  .map(([name, entry]) => `import type * as ${name} from '${entry}';`)
  .join('\n')}

type Same<Today, Released> = [Today, Released] extends [Released, Today] ? true : { today: Today; released: Released };
type Includes<Today, Released> = [Released] extends [Today] ? true : { missing: Exclude<Released, Today> };
type RequiredKeys<T> = { [Key in keyof T]-?: object extends Pick<T, Key> ? never : Key }[keyof T];
`;

/** One member of each union of names that may grow: faults, races, proxies, causes, guesses and what is not simulated. */
const growingUnions = ['crash', 'extra-slot', 'traefik-3', 'no quorum', 'variable', 'simplification'].map(
  (name) => `"${name}"`,
);

/** Programs get these values from the package and pass them on, like the instances of its classes. They may get members. */
const passedOn = ['main.RaftNode', 'main.StoryLine', 'testing.ServedSwarm', 'testing.ToleranceReport'];

/** A type of the release, and how a program names it. */
interface Use {
  readonly expression: string;
  readonly type: Type;
  /** Programs write values of this type, so it must not get a required member. */
  readonly isInput: boolean;
}

const membersOf = (type: Type): readonly Type[] => (type.isUnionType() ? type.getTypes() : [type]);

const isObject = (type: Type): boolean =>
  type.isIntersectionType() ? type.getTypes().every(isObject) : type.isObjectType();

/** Follows the exports as far as the compiler has evaluated their expressions. */
class Walk {
  readonly assertions = new Set<string>();
  /** The expressions that the compiler has yet to evaluate. */
  readonly unknown = new Set<string>();
  readonly #checker: Checker;
  readonly #types: ReadonlyMap<string, Type>;
  /** The first expression for each export, and for each function or record type of the package. */
  readonly #names = new Map<Type, string>();
  readonly #visited = new Set<string>();
  readonly #queue: Use[] = [];

  constructor(checker: Checker, types: ReadonlyMap<string, Type>) {
    this.#checker = checker;
    this.#types = types;
    const exported = Object.keys(entryPoints).flatMap((entry) => this.#exportsOf(entry));
    // Functions come first, because they show which types are inputs.
    const values = exported.filter((expression) => expression.startsWith('(typeof'));
    for (const expression of new Set([...values, ...exported])) {
      if (!this.#visited.has(`true ${expression}`)) this.#add(expression, false);
      for (let use = this.#queue.shift(); use !== undefined; use = this.#queue.shift()) this.#visit(use);
    }
  }

  #typeOf(expression: string): Type | undefined {
    const type = this.#types.get(expression);
    if (type === undefined) this.unknown.add(expression);
    return type;
  }

  #add(expression: string, isInput: boolean, type = this.#typeOf(expression)): void {
    const key = `${isInput} ${expression}`;
    if (type !== undefined && !this.#visited.has(key)) this.#queue.push({ expression, type, isInput });
    this.#visited.add(key);
  }

  #assert(expression: string, released: readonly string[]): void {
    const relation = released.some((name) => growingUnions.includes(name)) ? 'Includes' : 'Same';
    this.assertions.add(`true satisfies ${relation}<${expression}, ${released.join(' | ') || 'never'}>;`);
  }

  #exportsOf(entry: string): readonly string[] {
    const expressions: string[] = [];
    const module = this.#typeOf(`typeof ${entry}`)?.getSymbol();
    for (const { name } of module === undefined ? [] : this.#checker.getExportsOfModule(module)) {
      const asType = ['', '<unknown>', '<unknown, unknown>'].map((list) => `${entry}.${name}${list}`);
      for (const forms of [asType, [`(typeof ${entry}.${name})`]]) {
        const [valid] = forms.filter((form) => this.#typeOf(form)?.isErrorType() === false);
        const type = valid && this.#typeOf(valid);
        // `typeof` also gives the internal constructor of a class that is exported only as a type.
        if (!type || this.#checker.getSignaturesOfType(type, SignatureKind.Construct).length > 0) continue;
        if (!this.#names.has(type) && (isObject(type) || type.isUnionType())) this.#names.set(type, valid);
        expressions.push(valid);
      }
    }
    return expressions;
  }

  #visit({ expression, type, isInput }: Use): void {
    if (isObject(type) && (this.#names.get(type) ?? expression) === expression) {
      this.#visitObject({ expression, type, isInput });
      return;
    }
    const members = new Set(membersOf(type));
    const names: string[] = [];
    for (const named of new Set([type, this.#checker.getNonNullableType(type) ?? type, ...members])) {
      const name = this.#names.get(named);
      if (name === undefined || name === expression || !membersOf(named).every((each) => members.has(each)))
        continue;
      names.push(name);
      this.#add(name, isInput, named);
      for (const each of membersOf(named)) members.delete(each);
    }
    const objects = membersOf(type).filter(isObject);
    const primitives = [...members]
      .filter((each) => !isObject(each))
      .map((each) => this.#checker.typeToString(each));
    if (![...members].some(isObject)) {
      this.#assert(expression, [...names, ...primitives]);
      return;
    }
    if (primitives.some((name) => name !== 'undefined'))
      this.#assert(`Exclude<${expression}, object>`, primitives);
    else this.#assert(`Extract<${expression}, undefined>`, primitives);
    for (const object of objects) {
      const others = objects.filter((other) => other !== object);
      const selected = `Extract<${expression}, ${this.#selector(object, others)}>`;
      // Some members have no selector of their own.
      if (others.length === 0 || (this.#typeOf(selected) ?? object) === object)
        this.#add(selected, isInput, object);
    }
  }

  /** A type that the object is assignable to, and the other members of its union are not. */
  #selector(object: Type, others: readonly Type[]): string {
    const checker = this.#checker;
    if (others.length === 0) return 'object';
    if (checker.isArrayLikeType(object)) return 'readonly unknown[]';
    if (checker.getSignaturesOfType(object, SignatureKind.Call).length > 0) return 'CallableFunction';
    const required = checker.getPropertiesOfType(object).filter(isRequired);
    const tags = required.flatMap((property) => {
      const type = checker.getTypeOfSymbol(property);
      return type?.isStringLiteralType() ? `${property.name}: ${checker.typeToString(type)}` : [];
    });
    const keys = required.filter(({ name }) =>
      others.some((other) => !checker.getPropertyOfType(other, name)),
    );
    return `{ ${(tags.length > 0 ? tags : keys.map(({ name }) => `${name}: unknown`)).join('; ')} }`;
  }

  #visitObject({ expression, type, isInput }: Use): void {
    const checker = this.#checker;
    const symbol = type.getSymbol();
    const held = type.isTypeReference() ? checker.getTypeArguments(type) : [];
    const [path = ''] = symbol?.declarations.map((declaration) => String(declaration.path)) ?? [];
    if (
      symbol !== undefined &&
      symbol.flags & (SymbolFlags.Interface | SymbolFlags.Class) &&
      isForeign(path)
    ) {
      const name = path.includes('/fast-check/') ? `fc.${symbol.name}` : symbol.name;
      const pattern = `${name}<${held.map((_, i) => `infer T${i}`).join(', ')}>`;
      const list = held.map((each, i) => {
        const derived = checker.isArrayType(type)
          ? `${expression}[number]`
          : `(${expression} extends ${pattern} ? T${i} : never)`;
        this.#add(derived, isInput, each);
        return derived;
      });
      this.#assert(expression, [list.length === 0 ? name : `${name}<${list.join(', ')}>`]);
      return;
    }
    const properties = checker.getPropertiesOfType(type);
    const isClass =
      properties.some(({ name }) => name.endsWith('#private')) || (symbol?.flags ?? 0) & SymbolFlags.Class;
    // A class that is not exported, such as the argument of `onEnd`, leads to the whole simulator.
    if (isClass && !/^\w+\.\w+$/.test(expression)) return;
    const isFunction = checker.getSignaturesOfType(type, SignatureKind.Call).length > 0;
    if (isFunction) {
      this.#add(`Parameters<${expression}>`, !isInput);
      this.#add(`ReturnType<${expression}>`, isInput);
    }
    if (checker.isTupleType(type)) {
      this.#add(`${expression}['length']`, false, lengthOf(checker, type));
      for (const [i, each] of held.entries()) this.#add(`${expression}[${i}]`, isInput, each);
      return;
    }
    if (isFunction || properties.length > 0) this.#names.set(type, expression);
    for (const { keyType, valueType } of checker.getIndexInfosOfType(type))
      this.#add(`${expression}[${checker.typeToString(keyType)}]`, isInput, valueType);
    const keys = isClass ? this.#typeOf(`keyof ${expression}`) : undefined;
    const publicKeys = keys && membersOf(keys).flatMap((key) => (key.isStringLiteralType() ? key.value : []));
    const isWritten = isInput && !isClass && !passedOn.includes(expression);
    for (const property of properties) {
      const { name, declarations } = property;
      if (
        (isClass && !publicKeys?.includes(name)) ||
        declarations.some(({ path }) => isForeign(String(path)))
      )
        continue;
      this.#add(`${expression}['${name}']`, isWritten, checker.getTypeOfSymbol(property));
    }
    if (isWritten && properties.length > 0)
      this.#assert(
        `RequiredKeys<${expression}>`,
        properties.filter(isRequired).map(({ name }) => `"${name}"`),
      );
  }
}

function lengthOf(checker: Checker, tuple: Type): Type | undefined {
  const length = checker.getPropertyOfType(tuple, 'length');
  return length && checker.getTypeOfSymbol(length);
}

const isRequired = ({ flags }: { readonly flags: SymbolFlags }): boolean => !(flags & SymbolFlags.Optional);

const isForeign = (path: string): boolean => /\/node_modules\/(?!swarmlab\/)/.test(path);

/** Has the compiler evaluate the expressions of a walk, until a walk finds no new ones. */
function assertionsFor(folder: string, expressions: readonly string[] = []): readonly string[] {
  const file = join(folder, 'expressions.mts');
  writeFileSync(file, prelude + expressions.map((each, i) => `export type E${i} = ${each};\n`).join(''));
  const api = new API({ cwd: folder });
  let walk: Walk;
  try {
    const [project] = api.updateSnapshot({ openProjects: [join(folder, 'tsconfig.json')] }).getProjects();
    const source = project?.program.getSourceFile(file);
    const module = source && project?.checker.getSymbolAtLocation(source);
    if (project === undefined || module === undefined) throw new Error(`the compiler does not read ${file}`);
    const { checker } = project;
    const types = checker
      .getExportsOfModule(module)
      .map(
        (alias) =>
          [expressions[Number(alias.name.slice(1))] ?? '', checker.getDeclaredTypeOfSymbol(alias)] as const,
      );
    walk = new Walk(checker, new Map(types));
  } finally {
    api.close();
  }
  return walk.unknown.size === 0
    ? [...walk.assertions]
    : assertionsFor(folder, [...expressions, ...walk.unknown]);
}

const released = realpathSync(process.argv[2] ?? root);
const { version } = JSON.parse(readFileSync(join(released, 'package.json'), 'utf8'));
const folder = mkdtempSync(join(tmpdir(), 'swarmlab-types-'));
try {
  mkdirSync(join(folder, 'node_modules'));
  symlinkSync(released, join(folder, 'node_modules/swarmlab'), 'junction');
  symlinkSync(join(root, 'node_modules/fast-check'), join(folder, 'node_modules/fast-check'), 'junction');
  const compilerOptions = { strict: true, target: 'es2023', module: 'nodenext', types: [] };
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions }));
  const heading = `// The types that programs can derive from the exports of ${version}. \`test/stored/exported-types.ts\` wrote this file.\n`;
  process.stdout.write([heading, prelude, ...assertionsFor(folder), ''].join('\n'));
} finally {
  rmSync(folder, { recursive: true });
}
