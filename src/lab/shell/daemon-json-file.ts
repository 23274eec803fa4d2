// Synchronizes a machine's /etc/docker/daemon.json between the shell's tree and the simulated disk, from which the
// daemon reads it. The shell's changes enter the world as inputs, so a replay does not need the shell.

import {
  daemonJsonOf,
  daemonJsonPath,
  parseDaemonJson,
} from '../../simulation/cluster/daemon/daemon-json.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { bytesOfText } from '../../simulation/model/encoding/bytes.ts';
import { ParseFailure } from '../../simulation/model/failure.ts';
import type { Simplification } from '../../simulation/model/not-simulated.ts';
import { fileText } from '../base/file-text.ts';
import type { FileTree } from '../bash/files.ts';

export class DaemonJsonFile {
  readonly #swarm: Swarm;
  readonly #host: string;
  readonly #tree: FileTree;
  readonly #onSimplified: (simplification: Simplification) => void;
  /** Both sides after the last `synchronize`; undefined without the file. The disk has the decoded text. */
  #inShell: string | undefined;
  #onDisk: string | undefined;

  constructor(swarm: Swarm, host: string, tree: FileTree, onSimplified: (found: Simplification) => void) {
    this.#swarm = swarm;
    this.#host = host;
    this.#tree = tree;
    this.#onSimplified = onSimplified;
    this.synchronize();
  }

  /** Copies a change of the shell to the disk. Otherwise the shell gets the disk's file, as after a load or a wipe. */
  synchronize(): void {
    const node = this.#tree.find(daemonJsonPath);
    const inShell = node?.kind === 'file' ? node.text : undefined;
    if (inShell !== this.#inShell) {
      this.#inShell = inShell;
      this.#onDisk = inShell && fileText(bytesOfText(inShell));
      this.#swarm.writeDaemonJson(this.#host, this.#onDisk);
      this.#reportOtherKeys();
      return;
    }
    const { world } = this.#swarm;
    const onDisk = world.hasHost(this.#host) ? daemonJsonOf(world, this.#host) : undefined;
    if (onDisk === this.#onDisk) return;
    [this.#inShell, this.#onDisk] = [onDisk, onDisk];
    if (onDisk === undefined) this.#tree.remove(daemonJsonPath);
    else this.#tree.write(daemonJsonPath, onDisk);
  }

  #reportOtherKeys(): void {
    const settings = parseDaemonJson(this.#onDisk);
    for (const key of settings instanceof ParseFailure ? [] : (settings?.otherKeys ?? []))
      this.#onSimplified({
        id: 'daemon-json',
        subject: key,
        what: `"${key}" in daemon.json has no effect, because only "labels" and "node-generic-resources" are simulated`,
      });
  }
}
