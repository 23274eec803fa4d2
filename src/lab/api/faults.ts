// The part of the lab object that injects and repairs faults. It checks what a script passes.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import type { Fault } from '../../simulation/sim/fault.ts';
import { ScenarioFailure } from '../base/failure.ts';
import type { Limits } from '../base/fibers.ts';
import { duration, list, number, options, text, time } from '../base/validate.ts';
import type { Background } from './background.ts';
import { checkFaultSize } from './limits.ts';
import { type LinkOptions, linkSettings } from './link.ts';
import type { LabListener } from './listener.ts';
import { firewallPorts } from './traffic.ts';
import { Waiter } from './waiter.ts';

const checkClock = options<{ readonly percent?: number; readonly offset?: string }>({
  percent: number,
  offset: time,
});
const checkGroup = list(text);

export class LabFaults extends Waiter {
  readonly #swarm: Swarm;

  constructor(swarm: Swarm, limits: Limits, listener: LabListener, background: Background) {
    super(swarm, limits, listener, background);
    this.#swarm = swarm;
  }

  /** Cuts the power. Memory and unsynced disk writes are lost. */
  crash(...hosts: string[]): void {
    this.#each(hosts, (host) => ({ kind: 'crash', host }));
  }

  /** Powers machines on. */
  restart(...hosts: string[]): void {
    this.#each(hosts, (host) => ({ kind: 'restart', host }));
  }

  /** Powers machines on after a boot time: `lab.boot('40s', 'worker1')`. Returns without advancing time. */
  boot(time: string, ...hosts: string[]): void {
    const delay = duration('boot', time);
    if (delay < 0) throw new ScenarioFailure(`the boot time must be at least 0s, not ${time}`);
    this.check(hosts);
    for (const host of hosts) this.#swarm.faultLater({ kind: 'restart', host }, delay);
  }

  /** Freezes machines. They keep their memory but run nothing until `resume`. */
  pause(...hosts: string[]): void {
    this.#each(hosts, (host) => ({ kind: 'pause', host }));
  }

  /** Unfreezes paused machines. */
  resume(...hosts: string[]): void {
    this.#each(hosts, (host) => ({ kind: 'resume', host }));
  }

  /** Erases the disks of machines, which must be down. */
  wipe(...hosts: string[]): void {
    for (const host of hosts) {
      this.check([host]);
      if (this.#swarm.world.isUp(host))
        throw new ScenarioFailure(`at ${this.time}: ${host} must be crashed before it is wiped`);
    }
    this.#each(hosts, (host) => ({ kind: 'wipe', host }));
  }

  /** Cuts each machine off from all others. Use `partition` to keep several connected to each other. */
  isolate(...hosts: string[]): void {
    for (const host of hosts) this.partition([host], this.#others([host]));
  }

  /** Drops all packets between the groups, in both directions. */
  partition(...groups: readonly (readonly string[])[]): void {
    for (const group of groups) this.#checkGroup(group);
    const all = groups.flat();
    const twice = all.find((host, index) => all.indexOf(host) !== index);
    if (twice !== undefined) {
      throw new ScenarioFailure(
        `at ${this.time}: a partition has each machine in one group, and ${twice} in two`,
      );
    }
    this.#fault({ kind: 'partition', groups });
  }

  #checkGroup(group: readonly string[]): void {
    checkGroup('a group of machines', group);
    this.check(group);
  }

  /** Drops all packets from `from` to `to`. The other direction still works. */
  cut(from: readonly string[], to: readonly string[]): void {
    this.#checkGroup(from);
    this.#checkGroup(to);
    this.#fault({ kind: 'cut', from, to });
  }

  /**
   * Removes every cut and partition, or only those between two groups of machines, in both directions.
   * @param and default: all other machines
   */
  heal(between?: readonly string[], and?: readonly string[]): void {
    if (between === undefined) {
      this.#fault({ kind: 'heal' });
      return;
    }
    this.#checkGroup(between);
    const others = and ?? this.#others(between);
    this.#checkGroup(others);
    this.#fault({ kind: 'mend', from: between, to: others });
    this.#fault({ kind: 'mend', from: others, to: between });
  }

  /** Sets how long each sync of a machine's disk takes: `lab.slowDisk('manager1', '500ms')`. Normal is `1ms`. */
  slowDisk(host: string, latency: string): void {
    this.check([host]);
    const syncLatency = duration('the latency of a disk', latency);
    if (syncLatency < 0)
      throw new ScenarioFailure(`the latency of a disk must be at least 0s, not ${latency}`);
    this.#fault({ kind: 'slow-disk', host, syncLatency });
  }

  /**
   * Waits until a machine writes to its disk, and cuts the power in the middle of that write.
   * @throws ScenarioFailure if it writes nothing within `limit`
   */
  tearWrite(host: string, limit = '1m'): void {
    this.check([host]);
    const { world } = this.#swarm;
    const never = () => (world.isUp(host) || this.#swarm.hasScheduledInputs ? undefined : `${host} is off`);
    this.waitUntil(`${host} to write to its disk`, () => world.isWriting(host), limit, { never });
    this.#fault({ kind: 'crash', host, torn: true });
  }

  /**
   * Drops a machine's incoming packets on a port: `lab.closePort('worker1', '4789/udp')`. A port without a
   * protocol means both TCP and UDP.
   */
  closePort(host: string, port: string): void {
    this.check([host]);
    for (const each of firewallPorts(port)) this.#fault({ kind: 'close', host, port: each });
  }

  /** Undoes `closePort`. */
  openPort(host: string, port: string): void {
    this.check([host]);
    for (const each of firewallPorts(port)) this.#fault({ kind: 'open', host, port: each });
  }

  /** Makes the links between two groups of machines slow or lossy, in both directions. */
  link(between: readonly string[], and: readonly string[], options: LinkOptions): void {
    this.#checkGroup(between);
    this.#checkGroup(and);
    const settings = linkSettings(options);
    this.#fault({ kind: 'link', from: between, to: and, settings });
    this.#fault({ kind: 'link', from: and, to: between, settings });
  }

  /** Makes a machine's clock run at `percent` of the normal speed (default 100), and jump by `offset`. */
  clock(host: string, given: { percent?: number; offset?: string }): void {
    this.check([host]);
    checkClock('clock', given);
    const { percent = 100, offset = '0s' } = given;
    if (!(percent > 0)) throw new ScenarioFailure(`clock.percent must be more than 0, not ${percent}`);
    const ratePpm = Math.round(percent * 10_000);
    this.#fault({ kind: 'clock', host, ratePpm, offset: duration('clock.offset', offset) });
  }

  #each(hosts: readonly string[], faultOf: (host: string) => Fault): void {
    this.check(hosts);
    for (const host of hosts) this.#fault(faultOf(host));
  }

  #fault(fault: Fault): void {
    checkFaultSize(fault);
    this.#swarm.fault(fault);
    this.checkLimits();
  }

  #others(hosts: readonly string[]): readonly string[] {
    return this.#swarm.world.hostNames().filter((name) => !hosts.includes(name));
  }
}
