// The part of the lab object that controls Raft: the elections and messages of the swarm's managers, and nodes
// outside the swarm.

import type { RaftMessageViewModel } from '../observe/view-model/view-model.ts';
import * as raft from '../operations/raft.ts';
import { LabFaults } from './faults.ts';
import type { RaftHarnessOptions, RaftNode } from './raft-harness.ts';
import { RaftHarness } from './raft-harness.ts';

export class LabRaft extends LabFaults {
  /** Asks the leader to hand its leadership to another manager. Returns without waiting. */
  lead(manager: string): void {
    this.driver.recordAs(['lead', manager], () => this.driver.call(raft.lead, manager));
  }

  /** Makes the election timeouts of followers expire now. Two at once can split the vote. */
  timeout(...managers: string[]): void {
    this.driver.recordAs(['timeout', ...managers], () => this.driver.call(raft.timeout, managers));
  }

  /** The Raft messages in flight, in the order of their arrival. */
  messages(): readonly RaftMessageViewModel[] {
    return raft.messages(this.driver.session);
  }

  /** Advances time until a Raft message is sent, arrives or is lost. */
  step(timeout = '1m'): readonly raft.RaftStep[] {
    return this.driver.run(raft.step, { timeout, caller: this.driver });
  }

  /** Drops the first message in flight from one manager to another, or waits for the next and drops it. */
  drop(from: string, to: string, options: raft.MessageOptions = {}): void {
    this.driver.run(raft.drop, [from, to], options, this.driver);
  }

  /** Like `drop`, but the message only arrives later. Others may overtake it. */
  delay(from: string, to: string, options: raft.DelayOptions = {}): void {
    this.driver.run(raft.delay, [from, to], options, this.driver);
  }

  /**
   * Creates Raft nodes, separate from the swarm, with the given logs and terms. The script delivers each
   * message.
   */
  raft(nodes: readonly RaftNode[], options: RaftHarnessOptions = {}): RaftHarness {
    const { session } = this.driver;
    const harness = new RaftHarness(nodes, options, (who, text) => {
      session.addStoryLine('raft', who, text);
      session.narrator?.onHarnessLine(`${who} ${text}`);
    });
    session.narrator?.onHarness(() => RaftHarness.logsOf(harness));
    return harness;
  }
}
