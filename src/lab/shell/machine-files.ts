// The file systems that the shells of a session's machines see. Only the script's folder is shared. A command can
// replace the session's world, so the files are kept by world. A *swarm folder* is a machine's /var/lib/docker/swarm.

import { isSimulatedPath } from '../../simulation/agent/mounts.ts';
import type { Simplification } from '../../simulation/model/not-simulated.ts';
import { cleanPath } from '../../simulation/model/volume-options.ts';
import { scriptFolder } from '../base/script-folder.ts';
import { DiskSpace } from '../bash/disk-space.ts';
import { Device, FileNode, FileTree, Folder } from '../bash/files.ts';
import type { Call, ShellProgram } from '../bash/shell.ts';
import type { Session } from '../session/session.ts';
import { BindSource } from './bind-source.ts';
import { DaemonJsonFile } from './daemon-json-file.ts';
import { SwarmFolder } from './swarm-folder.ts';

/** Folders that exist on every Linux machine. */
const usualFolders =
  '/dev/fd /etc/docker /home /mnt /opt /proc /root /run /srv /sys /tmp /usr/bin /usr/local/bin /var/log /var/run';

export class MachineFiles {
  readonly #session: Session;
  /** The folder of the script, on all machines. */
  readonly #shared: Folder;
  readonly #binaries: Folder;
  /** The files of each world's machines. */
  readonly #trees = new WeakMap<Session['swarm'], Map<string, FileTree>>();
  /** The bind-mounted paths of each world, by `HOST:PATH`. */
  readonly #bindSources = new WeakMap<Session['swarm'], Map<string, BindSource>>();
  /** The daemon.json of each machine's files. */
  readonly #daemonFiles = new WeakMap<FileTree, DaemonJsonFile>();
  /** The swarm folders that commands have looked at, and may have changed. */
  readonly #openFolders = new Set<SwarmFolder>();
  readonly #space = new DiskSpace(() =>
    [...(this.#trees.get(this.#session.swarm)?.values() ?? [])].map(({ root }) => root),
  );

  constructor(session: Session) {
    this.#session = session;
    this.#shared = new Folder(session.date);
    this.#binaries = new Folder(session.date);
  }

  /** Adds the programs that are missing from `/usr/bin`, which all machines share. */
  install(programs: Iterable<string>): void {
    const { entries, time } = this.#binaries;
    for (const name of programs) if (!entries.has(name)) entries.set(name, new FileNode('', 0o755, time));
  }

  of(host: string): FileTree {
    const { swarm } = this.#session;
    const trees = this.#trees.get(swarm) ?? new Map<string, FileTree>();
    this.#trees.set(swarm, trees);
    const known = trees.get(host);
    if (known !== undefined) return known;
    const tree = this.#createTree(host);
    tree.space = this.#space;
    trees.set(host, tree);
    return tree;
  }

  /** Resets the files of a machine, as after a wiped disk. */
  erase(host: string): void {
    this.#trees.get(this.#session.swarm)?.delete(host);
    const sources = this.#bindSources.get(this.#session.swarm);
    for (const key of sources?.keys() ?? []) if (key.startsWith(`${host}:`)) sources?.delete(key);
  }

  /**
   * Wraps a program so that it sees what containers have written to bind mounts. Its own changes to bind mounts, swarm
   * folders and daemon.json are then written to the simulated disk. The program fails if the disk rejects such a change.
   */
  withMachineDisks(name: string, program: ShellProgram): ShellProgram {
    const commit = (call: Call, culprit: string): boolean => {
      const isReadOnly = call.shell.system.rejectWrite !== undefined;
      if (!isReadOnly) {
        for (const source of this.#bindSources.get(this.#session.swarm)?.values() ?? []) source.synchronize();
        for (const tree of this.#trees.get(this.#session.swarm)?.values() ?? [])
          this.#daemonFiles.get(tree)?.synchronize();
      }
      const folders = [...this.#openFolders];
      this.#openFolders.clear();
      const problems = folders.flatMap((folder) => folder.commit(isReadOnly) ?? []);
      for (const problem of problems)
        call.errors.print(
          `${typeof problem === 'string' ? `${culprit}: ${problem}` : call.shell.omit(culprit, problem)}\n`,
        );
      return problems.length === 0;
    };
    return function* (call) {
      // The shell itself may have changed a file with a redirection.
      if (!commit(call, 'bash')) return 1;
      const status = yield* program(call);
      return commit(call, name) ? status : 1;
    };
  }

  #createTree(host: string): FileTree {
    const tree = new FileTree(() => this.#session.dateOn(host));
    for (const path of usualFolders.split(' ')) tree.makeFolder(path, true);
    const { swarm } = this.#session;
    const onSimplified = (found: Simplification): void =>
      this.#session.notSimulated.add({ kind: 'simplification', ...found });
    this.#daemonFiles.set(tree, new DaemonJsonFile(swarm, host, tree, onSimplified));
    new SwarmFolder(
      swarm,
      host,
      tree,
      () => this.#session.date,
      (folder) => this.#openFolders.add(folder),
      onSimplified,
    );
    tree.put(scriptFolder, this.#shared);
    tree.put('/usr/bin', this.#binaries);
    tree.link('/usr/bin', '/bin');
    tree.write('/etc/hostname', `${host}\n`);
    tree.write('/etc/hosts', `127.0.0.1\tlocalhost\n127.0.1.1\t${host}\n`);
    tree.write(
      '/etc/os-release',
      'NAME="Debian GNU/Linux"\nID=debian\nVERSION_ID="12"\nVERSION_CODENAME=bookworm\n',
    );
    for (const path of ['/var/run/docker.sock', '/etc/profile', '/root/.bashrc', '/root/.profile'])
      tree.write(path, '');
    const random = (bound: number): number => this.#session.random('script', bound);
    for (const name of ['null', 'tty', 'zero', 'random', 'urandom'])
      tree.put(`/dev/${name}`, new Device(name, random, this.#session.date));
    tree.onFolder = (path) => this.#registerFolder(host, path);
    return tree;
  }

  /** Registers a new folder with its machine, so that tasks can bind-mount it. */
  #registerFolder(host: string, path: string): void {
    const { swarm } = this.#session;
    if (path.startsWith(`${scriptFolder}/`) || !swarm.world.isUp(host)) return;
    if (swarm.memoryOf(host)?.volumes.has(path) === true) return;
    swarm.postCommand(host, { kind: 'node.make-volume', name: path, options: [], labels: [] });
  }

  /** Registers a path with every running machine that has it, so that tasks can bind-mount it. */
  registerMountSource(path: string): void {
    const { swarm } = this.#session;
    for (const { name } of swarm.machines) {
      if (!swarm.world.isUp(name) || swarm.memoryOf(name)?.volumes.has(path) === true) continue;
      if (this.of(name).find(path) === undefined) continue;
      swarm.postCommand(name, { kind: 'node.make-volume', name: path, options: [], labels: [] });
    }
  }

  /** From now on, the shell and the containers of each machine share the files below this path. */
  shareBindSource(source: string): void {
    const path = cleanPath(source);
    if (!isSimulatedPath(path)) return;
    const { swarm } = this.#session;
    const sources = this.#bindSources.get(swarm) ?? new Map<string, BindSource>();
    this.#bindSources.set(swarm, sources);
    for (const { name } of swarm.machines) {
      const key = `${name}:${path}`;
      const shared =
        sources.get(key) ?? new BindSource(swarm, name, path, this.of(name), () => this.#session.date);
      sources.set(key, shared);
      shared.synchronize();
    }
  }
}
