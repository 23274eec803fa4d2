// The `docker` command for a dry run of a project's deploy scripts. It has no engine: it records the stacks, networks,
// labels and configs that a swarm would get, and answers queries as a manager would.

import type { Call, ShellProgram } from '../../../../lab/bash/shell.ts';
import type { Fiber } from '../../../../simulation/engine/fiber.ts';
import { attempt } from '../../../../simulation/model/failure.ts';
import { untagged } from '../../../../simulation/model/images/image.ts';
import { ToolFailure } from '../../../../simulation/text/failure.ts';
import { Options, optionTable, parseOptions } from '../../../../simulation/text/options.ts';
import { readValues } from '../env-beside.ts';
import { withSameEnd } from '../folder.ts';
import { scriptHost } from '../stack-file.ts';
import type { FolderCopy } from './copy.ts';

export interface DeployCommand {
  /** The stack's name. Undefined if it comes from an argument or a variable that is not known. */
  readonly name: string | undefined;
  /** The stack files, relative to the project's folder. */
  readonly paths: readonly string[];
  readonly variables: ReadonlyMap<string, string>;
  /** Whether Docker gets the output of another program, such as `envsubst`, instead of the files. */
  readonly isRendered: boolean;
}

export interface Recording {
  readonly deploys: DeployCommand[];
  /** The subnet of each overlay network that has one, by network name. */
  readonly subnets: Map<string, string>;
  /** The labels that commands give to nodes. The node is empty if it is not known. */
  readonly labels: (readonly [node: string, label: string])[];
  /** The file of each config, by its name. */
  readonly configs: Map<string, string>;
  /** The images that the script builds, without their tags. */
  readonly built: string[];
  /** Set if the script saves an image, which other machines may load. */
  sharesImages?: true;
  /** Set if the script has called `lab`. It is then a swarmlab test, which deploys into a simulated swarm. */
  isTest?: true;
}

const tables = {
  docker: 'H,host= c,context= config= l,log-level= D,debug tls tlsverify tlscacert= tlscert= tlskey=',
  deploy:
    'c,compose-file= d,detach=? prune=? q,quiet with-registry-auth=? resolve-image= orchestrator= skip-interpolation',
  compose: 'f,file= env-file= p,project-name= project-directory= profile= log-level= compatibility',
  network: 'd,driver= subnet= gateway= ip-range= o,opt= label= scope= attachable=? internal=? ingress ipv6',
  node: 'label-add= label-rm= availability= role=',
  config: 'l,label= template-driver=',
};

/** Parses a command line. The result is empty if the line has an unknown option. */
function optionsOf(args: readonly string[], table: keyof typeof tables): Options {
  const stopsAtOperand = table === 'docker' || table === 'compose';
  // Docker also takes `-c=FILE`.
  const words = args.map((word) => word.replace(/^(-\w)=/, '$1').replace(/^-d(?:true|false)$/, '-d'));
  return (
    attempt(ToolFailure, () => parseOptions(words, optionTable(tables[table]), stopsAtOperand)) ??
    new Options()
  );
}

const infoFields: readonly (readonly [RegExp, string])[] = [
  [/LocalNodeState/, 'active'],
  [/ControlAvailable/, 'true'],
  [/NodeID|\.ID\b|Hostname|\.Name\b/, scriptHost],
  [/\{\{/, ''],
  [/^info/, ' Swarm: active\n  Is Manager: true'],
];

export class DockerRecorder {
  readonly recording: Recording = {
    deploys: [],
    subnets: new Map(),
    labels: [],
    configs: new Map(),
    built: [],
  };
  /** The variables of the last program that has rendered a file, and the files if the program has named them. */
  rendering: { readonly env: Call['env']; readonly paths?: readonly string[] } | undefined;
  readonly #copy: FolderCopy;
  readonly #stackFiles: ReadonlyMap<string, string>;

  /** @param stackFiles the text of each stack file, by its path */
  constructor(copy: FolderCopy, stackFiles: ReadonlyMap<string, string>) {
    this.#copy = copy;
    this.#stackFiles = stackFiles;
  }

  get programs(): readonly (readonly [string, ShellProgram])[] {
    return [
      ['docker', (call) => this.#docker(call, optionsOf(call.args, 'docker').operands)],
      ['docker-compose', (call) => this.#docker(call, ['compose', ...call.args])],
    ];
  }

  *#docker(call: Call, words: readonly string[]): Fiber<number> {
    const [command, action, ...args] = words;
    const line = words.join(' ');
    // A practice swarm may run in containers, as in `docker exec manager docker stack deploy`.
    if (/^(?:container )?exec /.test(line) && words.includes('docker'))
      return yield* this.#docker(call, words.slice(words.indexOf('docker') + 1));
    if (words.includes('save')) this.recording.sharesImages = true;
    if (words.includes('build'))
      for (const [, image = ''] of line.matchAll(/ (?:-t|--tag)[ =](\S+)/g))
        this.recording.built.push(untagged(image));
    if (/^stack (?:deploy|up) /.test(line)) yield* this.#deploy(call, optionsOf(args, 'deploy'));
    else if (line.startsWith('stack config '))
      this.#render(call, optionsOf(args, 'deploy').values('c'), call.env);
    else if (command === 'compose') this.#compose(call, optionsOf(words.slice(1), 'compose'));
    else if (line.startsWith('network create ')) this.#createNetwork(optionsOf(args, 'network'));
    else if (line.startsWith('config create ')) this.#createConfig(call, optionsOf(args, 'config'));
    else if (line.startsWith('node update ')) this.#label(optionsOf(args, 'node'));
    else if (/^(?:(?:system )?info|node inspect)/.test(line))
      call.output.print(`${infoFields.find(([pattern]) => pattern.test(line))?.[1] ?? ''}\n`);
    // Inspecting a network, service or config fails, so that the script creates it. Secrets are assumed to exist.
    return Number(action === 'inspect' && /^(?:network|service|config) /.test(line));
  }

  *#deploy(call: Call, options: Options): Fiber<void> {
    const paths: (string | undefined)[] = [];
    let isRendered = false;
    for (const word of options.values('c').flatMap((each) => each.split(','))) {
      const text = word === '-' || word === '/dev/stdin' ? yield* call.input.all() : textAt(call, word);
      const stackFile = this.#stackFileAt(call, word);
      const isMade = text !== undefined && stackFile === undefined;
      paths.push(...(isMade ? (this.rendering?.paths ?? [this.#mostAlike(text)]) : [stackFile]));
      isRendered ||= isMade;
    }
    const variables = new Map([...call.env, ...((isRendered && this.rendering?.env) || [])]);
    const name = options.operands[0]?.replace(/^[_-]+|[_-]+$/g, '') || undefined;
    if (paths.length > 0 && paths.every((path) => path !== undefined))
      this.recording.deploys.push({ name, paths, variables, isRendered });
    this.rendering = undefined;
  }

  #compose(call: Call, options: Options): void {
    if (options.operands[0] !== 'config' && options.operands[0] !== 'convert') return;
    const usual = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml'];
    const named = options.has('f') ? options.values('f') : call.env.get('COMPOSE_FILE')?.split(':');
    const words = named ?? usual.filter((name) => textAt(call, name) !== undefined).slice(0, 1);
    const envFiles = options.has('env-file') ? options.values('env-file') : ['.env'];
    const values = envFiles.flatMap((word) => [...readValues(textAt(call, word) ?? '', call.env)]);
    this.#render(call, words, new Map([...values, ...call.env]));
  }

  #render(call: Call, words: readonly string[], env: Call['env']): void {
    const paths = words.flatMap((word) => this.#stackFileAt(call, word) ?? []);
    this.rendering = { env, paths };
    call.output.print(this.#stackFiles.get(paths[0] ?? '') ?? '');
  }

  #createNetwork(options: Options): void {
    const name = options.has('ingress') ? 'ingress' : options.operands[0];
    const subnet = options.value('subnet');
    if (options.value('d') === 'overlay' && name && subnet) this.recording.subnets.set(name, subnet);
  }

  #createConfig({ shell }: Call, { operands: [name = '', file = '-'] }: Options): void {
    const path = this.#copy.pathOf(shell.files, shell.path(file));
    if (path !== undefined) this.recording.configs.set(name, path);
  }

  #label(options: Options): void {
    for (const label of options.values('label-add'))
      if (/^[\w.-]+=[\w.-]+$/.test(label)) this.recording.labels.push([options.operands[0] ?? '', label]);
  }

  /** The stack file that a word names. A missing file is matched by its end: it may be named from another folder. */
  #stackFileAt({ shell }: Call, word: string): string | undefined {
    const absolute = shell.path(word);
    if (shell.files.find(absolute) === undefined) return withSameEnd(word, [...this.#stackFiles.keys()]);
    const path = this.#copy.pathOf(shell.files, absolute) ?? '';
    return this.#stackFiles.has(path) ? path : undefined;
  }

  /** The stack file from which a text was rendered: the most similar one, if they share at least half their lines. */
  #mostAlike(text: string): string | undefined {
    const made = new Set(text.split('\n').map((line) => line.trim()));
    const shares = [...this.#stackFiles].map(([path, original]) => {
      const lines = new Set(original.split('\n').map((line) => line.trim()));
      const common = [...lines].filter((line) => made.has(line)).length;
      return { path, share: common / Math.max(lines.size, made.size) };
    });
    const [best] = shares.sort((a, b) => b.share - a.share);
    return best !== undefined && best.share >= 0.5 ? best.path : undefined;
  }
}

export function textAt({ shell }: Call, word: string): string | undefined {
  const node = shell.files.find(shell.path(word));
  return node?.kind === 'file' ? node.text : undefined;
}
