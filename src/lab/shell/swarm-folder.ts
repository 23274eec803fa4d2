// /var/lib/docker/swarm, a view of a machine's simulated disk. The files are put in place when a command first
// looks below /var/lib. When the command has ended, its changes enter the world as one input, or are undone.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import type { ManagerRecord } from '../../simulation/manager/peer.ts';
import { readStorage } from '../../simulation/manager/storage.ts';
import type { Omission, Simplification } from '../../simulation/model/not-simulated.ts';
import { findProgress } from '../../simulation/raft/index.ts';
import { FileNode, type FileTree, Folder, type Node } from '../bash/files.ts';
import { addressOf } from './machine.ts';
import { filesOfState, pathOfDiskFile, type SwarmState, stateOfFiles, swarmPaths } from './swarm-files.ts';

const swarmFolder = '/var/lib/docker/swarm';

const liveBackup: Simplification = {
  id: 'live-backup',
  what: `a copy of ${swarmFolder} is consistent although Docker runs, but a real one may not be`,
  remedy: 'run `systemctl stop docker` first',
};

/** A folder that reports every access. */
class WatchedFolder extends Folder {
  onAccess: () => void = () => {};

  override get entries(): Map<string, Node> {
    this.onAccess();
    return super.entries;
  }
}

/** A file whose content is computed when it is first read. */
class ViewFile extends FileNode {
  isWritten = false;
  /** The content on the disk. */
  readonly original: () => string;

  readonly #onRead: () => void;

  constructor(content: () => string, time: number, onRead: () => void) {
    super('', 0o600, time);
    this.#onRead = onRead;
    let text: string | undefined;
    this.original = () => {
      text ??= content();
      return text;
    };
  }

  override get size(): number {
    return this.isWritten ? super.size : this.original().length;
  }

  override get text(): string {
    if (this.isWritten) return super.text;
    this.#onRead();
    return this.original();
  }

  override set text(text: string) {
    super.text = text;
    this.isWritten = true;
  }
}

export class SwarmFolder {
  readonly #swarm: Swarm;
  readonly #host: string;
  readonly #tree: FileTree;
  readonly #now: () => number;
  /** The files that were put in place, by path; undefined if nothing has looked since the last `commit`. */
  #shown: Map<string, ViewFile> | undefined;
  /** How often the daemon had started when the files were last put in place. */
  #boots = 0;

  readonly #onSimplified: (simplification: Simplification) => void;

  /** @param onOpen called when `commit` becomes necessary */
  constructor(
    swarm: Swarm,
    host: string,
    tree: FileTree,
    now: () => number,
    onOpen: (self: SwarmFolder) => void,
    onSimplified: (simplification: Simplification) => void,
  ) {
    this.#onSimplified = onSimplified;
    this.#swarm = swarm;
    this.#host = host;
    this.#tree = tree;
    this.#now = now;
    const lib = new WatchedFolder(now());
    lib.entries.set('docker', new Folder(now()));
    tree.put('/var/lib', lib);
    lib.onAccess = () => {
      if (this.#shown !== undefined) return;
      this.#show();
      onOpen(this);
    };
  }

  readonly #addressOf = (host: string): string =>
    this.#swarm.world.hostNames().includes(host) ? addressOf(this.#swarm, host) : host;

  #state(): SwarmState {
    return this.#swarm.world.diskOf(this.#host).filter(([name]) => pathOfDiskFile(name) !== undefined);
  }

  /** Replaces Docker's files with the current ones. Other files in the folder stay. */
  #show(): void {
    const shown = new Map<string, ViewFile>();
    this.#shown = shown;
    const files = filesOfState(this.#state(), this.#addressOf);
    const old = this.#tree.find(swarmFolder);
    if (old?.kind === 'folder') for (const path of swarmPaths) old.entries.delete(path.replace(/\/.*/, ''));
    // The daemon creates the folder when it starts.
    const boots = this.#swarm.world.bootsOf(this.#host);
    if (files.size > 0 || boots !== this.#boots) this.#tree.forceFolder(swarmFolder, this.#now());
    this.#boots = boots;
    for (const [path, content] of files) {
      const file = new ViewFile(content, this.#now(), () => {
        if (path.startsWith('raft/') && this.#swarm.world.isUp(this.#host)) this.#onSimplified(liveBackup);
      });
      this.#tree.forceFolder(`${swarmFolder}/${path}`.replace(/\/[^/]*$/, ''), this.#now());
      this.#tree.put(`${swarmFolder}/${path}`, file);
      shown.set(path, file);
      if (path.startsWith('raft/'))
        this.#tree.forceFolder(`${swarmFolder}/raft/snap-v3-encrypted`, this.#now());
    }
  }

  /**
   * Applies what was done to the files since they were put in place.
   * @param isReadOnly reject any change
   * @returns why the changes were rejected, if they were. The next look then finds the files unchanged.
   */
  commit(isReadOnly: boolean): Omission | string | undefined {
    const files = this.#changedFiles();
    this.#shown = undefined;
    if (files === undefined) return undefined;
    const state = stateOfFiles(files, this.#addressOf);
    const unchanged = `${swarmFolder} is unchanged`;
    if (isReadOnly) return `${unchanged}: a condition must be read-only`;
    const problem = this.#problemWith(state);
    if (state === undefined || problem !== undefined)
      return { ...problem, what: `${unchanged}: ${problem?.what}` };
    const kept = new Set(state.map(([name]) => name));
    const removed = this.#state().flatMap(([name]): SwarmState => (kept.has(name) ? [] : [[name, []]]));
    this.#swarm.writeFiles(this.#host, [...removed, ...movedTo(this.#host, state)]);
    return undefined;
  }

  /** The content of Docker's files; undefined if it is what was put in place. */
  #changedFiles(): ReadonlyMap<string, string> | undefined {
    const shown = this.#shown;
    if (shown === undefined) return undefined;
    const found = new Map<string, FileNode>();
    for (const path of swarmPaths) {
      const node = this.#tree.find(`${swarmFolder}/${path}`);
      if (node?.kind === 'file') found.set(path, node);
    }
    const isSame = ([path, file]: readonly [string, ViewFile]): boolean =>
      (found.get(path) === file && !file.isWritten) || found.get(path)?.text === file.original();
    if (found.size === shown.size && [...shown].every(isSame)) return undefined;
    return new Map([...found].map(([path, { text }]) => [path, text]));
  }

  #problemWith(state: SwarmState | undefined): Omission | undefined {
    if (this.#swarm.world.isUp(this.#host)) {
      return {
        what: 'changing it while Docker runs is not simulated in swarmlab',
        remedy: 'run `systemctl stop docker` first',
      };
    }
    if (state === undefined) {
      return {
        what: 'changing a part of it is not simulated in swarmlab',
        remedy:
          'remove the whole folder or worker/tasks.db, or restore a complete backup into an empty folder',
      };
    }
    const rival = this.#rivalOf(state);
    return rival === undefined
      ? undefined
      : {
          what: `restoring a manager while ${rival} runs with a newer state of it is not simulated in swarmlab, and crashes a real daemon`,
          remedy: 'stop Docker on the other managers first',
        };
  }

  /**
   * A running manager that Raft's guarantees would no longer protect: a leader that knows the restored member
   * to have more entries than the backup has (etcd panics with `tocommit is out of range`), or that member
   * itself among its peers.
   */
  #rivalOf(state: SwarmState): string | undefined {
    const records = new Map(state);
    const isRaft = (record: SwarmState[number][1][number]): record is ManagerRecord =>
      record.kind.startsWith('raft.');
    const stored = readStorage((file) => records.get(file)?.filter(isRaft) ?? []);
    if (stored === undefined) return undefined;
    const { raftId } = stored.member;
    const lastIndex = stored.entries.at(-1)?.index ?? stored.snapshot?.index ?? 0;
    return this.#swarm
      .allManagers()
      .find(([, { raft, members }]) =>
        raft.id === raftId ? members.size > 1 : (findProgress(raft.progress, raftId)?.match ?? 0) > lastIndex,
      )?.[0];
  }
}

/** A manager's state names the machine that it runs on. */
function movedTo(host: string, state: SwarmState): SwarmState {
  return state.map(([name, records]) => [
    name,
    records.map((each) =>
      each.kind === 'raft.identity' ? { ...each, member: { ...each.member, host } } : each,
    ),
  ]);
}
