// Runs the command lines of a suggested remedy in a copy of the world, with the simulated docker client and engines.
// The simulated bash needs a session, so this file implements only the syntax and the programs that remedies use.

import { listenPort } from '../../../simulation/cluster/membership/listen.ts';
import { engineVersionOf } from '../../../simulation/cluster/shape.ts';
import { Swarm } from '../../../simulation/cluster/swarm.ts';
import type { SwarmWorld } from '../../../simulation/cluster/types.ts';
import { docker } from '../../../simulation/docker/docker.ts';
import { clientStartupTime, emptyConfig } from '../../../simulation/docker/process.ts';
import { createEngine } from '../../../simulation/engine/engine.ts';
import { type Fiber, sleepUntil } from '../../../simulation/engine/fiber.ts';
import { second } from '../../../simulation/model/duration.ts';
import { releaseOf } from '../../../simulation/model/engine-versions.ts';
import { assert } from '../../../simulation/sim/assert.ts';
import { startDaemon, waitForUnit } from '../../base/daemon.ts';
import { splitCommandLine } from '../../base/shell-words.ts';
import { standardEpoch } from '../../base/time.ts';

/** Each poll of a waiting command lists all tasks of its service, so the client polls less often than in a shell. */
const shortestSleep = second;
/** Command IDs start above those of the user's commands, which may still be waiting for their responses. */
const lastCommand = 2 ** 40;

/** The only command whose output remedies use, as `$(ssh MANAGER COMMAND)`. */
export const tokenCommand = 'docker swarm join-token -q worker';
const tokenSubstitution = new RegExp(String.raw`\$\(ssh \S+ ${tokenCommand}\)`);

export class TrialConsole {
  readonly swarm: Swarm;
  /** A replay does not know the user's logins, so the client starts without any. */
  readonly #config = emptyConfig();

  constructor(world: SwarmWorld) {
    const shape = world.hostNames().flatMap((name) => {
      const config = world.configOf(name);
      if (config.role !== 'node') return [];
      return { name, role: 'worker', engineVersion: config.description.engineVersion } as const;
    });
    // A replay has a world but no `Swarm`, so build one from an empty swarm, with the world's machines.
    const empty = Swarm.create(world.seed, { machines: [] }).save();
    this.swarm = Swarm.load({ ...empty, shape, lastCommand }).at(world);
  }

  /**
   * @param host default: the leader, or else any manager
   * @returns whether the line has exited with 0
   */
  *run(line: string, host = this.swarm.leader() ?? this.swarm.managers()[0]?.[0]): Fiber<boolean> {
    let words = splitCommandLine(line.replace(tokenSubstitution, this.#token));
    for (let end = words.indexOf('&&'); end >= 0; end = words.indexOf('&&')) {
      if (!(yield* this.#program(words.slice(0, end), host))) return false;
      words = words.slice(end + 1);
    }
    return yield* this.#program(words, host);
  }

  get #token(): string {
    return this.swarm.state()?.list('cluster')[0]?.joinTokens.worker ?? '';
  }

  *#program([program, ...args]: readonly string[], host: string | undefined): Fiber<boolean> {
    const { swarm } = this;
    const [first, ...rest] = args;
    if (program === 'ssh') return yield* this.run(rest.join(' '), first);
    if (host === undefined || !swarm.world.isUp(host)) return false;
    if (program === 'docker') return (yield* this.#docker(args, host)) === 0;
    if (program === 'lab') return yield* this.#addWorker(args.at(-1) ?? '', host);
    if (program === 'sleep') yield* sleepUntil(swarm.world.now + Number(first) * second);
    else if (program === 'mkdir' && first === '-p')
      for (const name of rest)
        swarm.postCommand(host, { kind: 'node.make-volume', name, options: [], labels: [] });
    else {
      assert([program, ...args].join(' ') === 'systemctl restart docker', 'advice uses a known program');
      startDaemon(swarm, host, 'restart');
      yield* waitForUnit(swarm, host);
    }
    return true;
  }

  /** `lab node add NAME`, which ends when the managers know the new node by its name. */
  *#addWorker(name: string, manager: string): Fiber<boolean> {
    const { swarm } = this;
    swarm.addMachine({ name, role: 'worker', engineVersion: engineVersionOf(swarm, manager) });
    const address = `${manager}:${listenPort(swarm.memoryOf(manager)?.identity)}`;
    if ((yield* this.#docker(['swarm', 'join', '--token', this.#token, address], name)) !== 0) return false;
    yield* sleepUntil(swarm.world.now + shortestSleep);
    return true;
  }

  *#docker(args: readonly string[], host: string): Fiber<number> {
    const { swarm } = this;
    const { world } = swarm;
    // The user knows the unlock key. The registry accepts any user name and password.
    function* ask(): Fiber<string> {
      yield* sleepUntil(world.now);
      return swarm.memoryOf(host)?.locked ?? 'operator';
    }
    yield* sleepUntil(world.now + clientStartupTime);
    return yield* docker(args, {
      release: releaseOf(engineVersionOf(swarm, host)),
      endpoint: createEngine(swarm, host),
      connect: () => undefined,
      now: () => standardEpoch + world.now,
      sleep: (microseconds, until) => sleepUntil(world.now + Math.max(microseconds, shortestSleep), until),
      changes: () => swarm.changes,
      stdin: () => '',
      ask,
      input: { isTerminal: true, read: ask },
      readFile: () => '',
      env: new Map(),
      cwd: '/',
      out: () => {},
      err: () => {},
      interrupted: () => false,
      config: this.#config,
      machine: host,
    });
  }
}
