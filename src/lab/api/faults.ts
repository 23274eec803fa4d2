// The part of the lab object that injects and repairs faults.

import type { RaceName } from '../../simulation/model/races.ts';
import type { RaceMode } from '../../simulation/sim/races.ts';
import { ScenarioFailure } from '../base/failure.ts';
import { duration, text } from '../base/validate.ts';
import * as machine from '../operations/machine-faults.ts';
import * as network from '../operations/network-faults.ts';
import { outlast } from '../operations/wait.ts';
import type { LinkOptions } from '../setup/link.ts';
import type { Duration } from './options.ts';
import { Waiter } from './waiter.ts';

export class LabFaults extends Waiter {
  /** Cuts the power. Memory and unsynced disk writes are lost. */
  crash(...hosts: string[]): void {
    this.driver.call(machine.crash, hosts);
  }

  /** Powers machines on. It does nothing to a machine that is on: call `crash` first, or use `reboot`. */
  restart(...hosts: string[]): void {
    this.driver.call(machine.restart, hosts);
  }

  /** Powers machines on after a boot time: `lab.boot('40s', 'worker1')`. Returns without advancing time. */
  boot<T extends string>(time: Duration<T>, ...hosts: string[]): void {
    if (this.driver.session.swarm.machines.some(({ name }) => name === time))
      throw new ScenarioFailure(
        `lab.boot takes a boot time first: to turn ${time} on now, write lab.restart('${time}')`,
      );
    duration('the boot time', time);
    this.driver.call(machine.restart, hosts, time);
  }

  /** Restarts an engine that leaves the VXLAN device of an overlay behind, and then rejects the tasks on it. */
  leaveVxlan(host: string, overlay: string): void {
    this.driver.call(machine.leaveVxlan, host, overlay);
  }

  /** Freezes machines. They keep their memory but run nothing until `resume`. */
  pause(...hosts: string[]): void {
    this.driver.call(machine.pause, hosts);
  }

  /** Unfreezes paused machines. */
  resume(...hosts: string[]): void {
    this.driver.call(machine.resume, hosts);
  }

  /** Erases the disks of machines, which must be down. */
  wipe(...hosts: string[]): void {
    this.driver.call(machine.wipe, hosts);
  }

  /** Cuts each machine off from all others. Use `partition` to keep several connected to each other. */
  isolate(...hosts: string[]): void {
    this.driver.call(network.isolate, hosts);
  }

  /** Drops all packets between the groups, in both directions. */
  partition(...groups: readonly (readonly string[])[]): void {
    this.driver.call(network.partition, groups);
  }

  /** Drops all packets from `from` to `to`. The other direction still works. */
  cut(from: readonly string[], to: readonly string[]): void {
    this.driver.call(network.cut, from, to);
  }

  /**
   * Removes every cut and partition, or only those between two groups of machines, in both directions.
   * @param and default: all other machines
   */
  heal(between?: readonly string[], and?: readonly string[]): void {
    this.driver.call(network.heal, between, and);
  }

  /** Gives a machine another IP address. Other nodes keep dialling a manager at the address that it joined with. */
  changeAddress(host: string, address: string): void {
    text('the address of a machine', address);
    this.driver.call(machine.changeAddress, host, address);
  }

  /** Sets how long each sync of a machine's disk takes: `lab.slowDisk('manager1', '500ms')`. Normal is `1ms`. */
  slowDisk<T extends string>(host: string, latency: Duration<T>): void {
    this.driver.call(machine.slowDisk, [host], latency);
  }

  /**
   * From now on, the run `always` or `never` takes the harmful side of one of Docker's races. With `random`,
   * which is the default, the seed decides.
   */
  race(name: RaceName, mode: RaceMode): void {
    this.driver.recordAs(['race', name, mode], () => this.driver.call(machine.race, name, mode));
  }

  /** The same as `lab.race('slow-joins', 'always')`. */
  slowJoins(): void {
    this.race('slow-joins', 'always');
  }

  /**
   * Waits until a machine writes to its disk, and cuts the power in the middle of that write.
   * @throws ScenarioFailure if it writes nothing within `limit`
   */
  tearWrite<T extends string>(host: string, limit: Duration<T> | '1m' = '1m'): void {
    this.driver.run(machine.tearWrite, host, { timeout: limit, caller: this.driver });
  }

  /**
   * Drops a machine's incoming packets on a port: `lab.closePort('worker1', '4789/udp')`. A port without a
   * protocol means both TCP and UDP.
   */
  closePort(host: string, port: string): void {
    this.driver.call(network.setPort, host, port, 'close');
  }

  /** Undoes `closePort`. */
  openPort(host: string, port: string): void {
    this.driver.call(network.setPort, host, port, 'open');
  }

  /** Makes the links between two groups of machines slow or lossy, in both directions. */
  link(between: readonly string[], and: readonly string[], options: LinkOptions): void {
    this.driver.call(network.link, between, and, options);
  }

  /** Makes a machine's clock run at `percent` of the normal speed (default 100), and jump by `offset`. */
  clock(host: string, given: machine.ClockOptions): void {
    this.driver.call(machine.clock, host, given);
  }

  /** Reboots machines in good order: containers get their stop signal first. Returns without waiting. */
  reboot(...hosts: string[]): void {
    this.driver.recordAs(['reboot', ...hosts], () =>
      this.driver.call(machine.restartGracefully, hosts, 'machine'),
    );
  }

  /** Restarts Docker Engines, as `systemctl restart docker` does. Returns without waiting. */
  daemonRestart(...hosts: string[]): void {
    this.driver.recordAs(['daemon-restart', ...hosts], () =>
      this.driver.call(machine.restartGracefully, hosts, 'daemon'),
    );
  }

  /** Kills one container of a service on a machine. */
  kill(service: string, host: string): void {
    this.driver.recordAs(['kill', service, host], () => this.driver.call(machine.kill, service, host));
  }

  /** Takes the registry down, so that every pull fails, or brings it back up. */
  registry(state: 'down' | 'up'): void {
    this.driver.call(machine.registry, state);
  }

  /** Clears all faults. What an operator has done, such as a drain, stays, and so do wiped disks. */
  repair(): void;
  repair(...hosts: readonly unknown[]): void {
    if (hosts.length > 0)
      throw new ScenarioFailure('lab.repair clears all faults: for one machine, use restart, resume or heal');
    this.driver.recordAs(['repair'], () => this.driver.call(machine.repair));
  }

  get faults(): FaultTiming {
    const { driver } = this;
    return {
      begin: () => driver.session.faults.begin(),
      outlast: () => driver.events.whileWaiting(() => driver.run(outlast, driver)),
    };
  }
}

export interface FaultTiming {
  /**
   * Starts the fault schedule of a test while the script continues. Without the call, faults begin when the script
   * ends. In a run without a schedule it does nothing.
   */
  begin(): void;
  /** Waits for longer than any property allows an outage to last. */
  outlast(): void;
}
