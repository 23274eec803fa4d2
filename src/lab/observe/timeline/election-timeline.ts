// The part of a timeline that follows elections, terms and the quorum.

import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import type { SwarmTypes } from '../../../simulation/cluster/types.ts';
import { compareNatural } from '../../../simulation/docker/output/format.ts';
import { majorityOf, quorumOf, raftGroups, reachableFrom } from '../raft/groups.ts';
import { SplitVotes } from '../raft/split-vote.ts';
import { hasQuorum } from '../view-model/view-model.ts';
import type { SwarmMarks, Term } from './swarm-event.ts';
import type { ExtraEvent, TimelineLog } from './timeline-log.ts';

export class ElectionTimeline<Extra extends ExtraEvent> {
  readonly #swarm: Swarm;
  readonly #log: TimelineLog<Extra>;
  readonly #splitVotes = new SplitVotes();
  readonly #terms: Term[] = [];
  /** The term in which each machine leads or last led. */
  readonly #wonTerms = new Map<string, number>();
  #isQuorumLost = false;
  /** Whether a fault or a change of membership may have changed the quorum. */
  #needsQuorumCheck = true;
  /** Whether a hopeless campaign, one that reaches no majority, was seen since the quorum or the leader last changed. */
  #sawHopelessCampaign = false;
  /** The number of Raft election campaigns. Of several that cannot win, only the first is counted. */
  campaigns = 0;

  constructor(swarm: Swarm, log: TimelineLog<Extra>) {
    this.#swarm = swarm;
    this.#log = log;
    for (const { name } of swarm.machines) this.#wonTerms.set(name, swarm.managerOf(name)?.raft.term ?? 0);
    const leader = swarm.leader();
    const term = leader === undefined ? 0 : (swarm.managerOf(leader)?.raft.term ?? 0);
    if (leader !== undefined) this.#terms.push({ from: log.now, term, leader });
  }

  /** Prepends the terms that began before `until`. */
  recall({ terms }: SwarmMarks<Extra>, until: number): void {
    const before = terms.filter(({ from }) => from < until).map((term) => ({ ...term }));
    const last = before.at(-1);
    const [first] = this.#terms;
    if (last !== undefined && first?.term === last.term) this.#terms.splice(0, 1, { ...last });
    else if (last !== undefined) this.#terms.unshift(last);
    this.#terms.unshift(...before.slice(0, -1));
  }

  get terms(): SwarmMarks<Extra>['terms'] {
    return this.#terms.map((term) => ({ ...term }));
  }

  /** Whether there is a leader now. */
  get #isLed(): boolean {
    const current = this.#terms.at(-1);
    return current !== undefined && current.to === undefined;
  }

  /** Whether the leader can commit. One that is cut off still leads for some seconds. */
  get hasWorkingLeader(): boolean {
    return this.#isLed && !this.#isStranded(this.#terms.at(-1)?.leader ?? '');
  }

  #isStranded(host: string): boolean {
    const manager = this.#swarm.managerOf(host);
    return manager !== undefined && reachableFrom(this.#swarm, host, manager) < majorityOf(manager);
  }

  /** Call it after a fault or a change of membership. */
  recheckQuorum(): void {
    this.#needsQuorumCheck = true;
  }

  timedOut(machine: string): void {
    this.#log.record({ what: 'timed-out', machine });
    this.#sawHopelessCampaign = false;
  }

  /** Call it after every event. */
  check(): void {
    const split = this.#splitVotes.take(this.#swarm.world);
    if (split !== undefined) this.#log.record({ what: 'split', ...split });
    const current = this.#terms.at(-1);
    if (
      current !== undefined &&
      current.to === undefined &&
      this.#swarm.managerOf(current.leader) === undefined
    )
      this.#depose();
    if (this.#needsQuorumCheck) this.#checkQuorum();
  }

  note(host: string, note: SwarmTypes['note']): void {
    this.#splitVotes.note(host, note);
    switch (note.kind) {
      case 'raft.refused': {
        const { candidate, term, refusal } = note;
        // Record a refused vote only if its campaign was recorded, which a hopeless one may not be.
        const asked = this.#log.entries.findLast(
          (each) => each.what === 'asks' && each.machine === candidate,
        );
        if (asked?.what === 'asks' && asked.term === term)
          this.#log.record({ what: 'refused', machine: host, candidate, term, refusal });
        return;
      }
      case 'raft.campaign':
        this.#campaign(host, note.term, note.preVote);
        return;
      case 'raft.elected':
        this.#wonTerms.set(host, note.term);
        return;
      case 'raft.deposed': {
        const isOutdated = note.term !== this.#wonTerms.get(host);
        this.#log.record({ what: 'steps-down', machine: host, ...(isOutdated && { higherTerm: note.term }) });
        if (this.#terms.at(-1)?.leader === host) this.#depose();
        return;
      }
      default:
    }
  }

  #campaign(host: string, term: number, isPreVote: boolean): void {
    const manager = this.#swarm.managerOf(host);
    if (this.#isStranded(host)) {
      if (this.#sawHopelessCampaign) return;
      this.#sawHopelessCampaign = true;
    }
    // A manager that is alone in its swarm holds no election worth watching.
    if (manager !== undefined && manager.members.size <= 1) return;
    this.campaigns += 1;
    this.#log.record({ what: 'asks', machine: host, term, ...(isPreVote && { isPreVote }) });
  }

  /** Records that `host` has become a leader. */
  announce(host: string, term: number): void {
    this.#sawHopelessCampaign = false;
    this.#needsQuorumCheck = true;
    const nodeCountAt = (machine: string) => this.#swarm.managerOf(machine)?.store.tables.node.size ?? 0;
    const current = this.#isLed ? this.#terms.at(-1)?.leader : undefined;
    const isOtherSwarm = raftGroups(this.#swarm).some(({ leader }) => leader === current && leader !== host);
    // Start a new term, unless the current one belongs to another swarm with at least as many nodes. That
    // gives no `no-leader` entry, because the old leader has led until now.
    if (current === undefined || !isOtherSwarm || nodeCountAt(host) > nodeCountAt(current)) {
      if (this.#isLed) this.#endTerm();
      this.#terms.push({ from: this.#log.now, term, leader: host });
    }
    const leader = this.#swarm.managerOf(host);
    const members = [...(leader?.members ?? [])];
    const voters = members
      .flatMap(([id, member]) => {
        const raft = this.#swarm.managerOf(member.host)?.raft;
        return raft?.id === id && raft.term === term && raft.vote === leader?.raft.id ? member.host : [];
      })
      .sort(compareNatural);
    this.#log.record({
      what: 'leads',
      machine: host,
      term,
      ...(members.length > 1 && { votes: { voters, of: members.length } }),
    });
  }

  #checkQuorum(): void {
    this.#needsQuorumCheck = false;
    const groups = raftGroups(this.#swarm);
    // If no manager runs at all, the quorum counts as lost only if a former leader's machine is down.
    const isLost =
      groups.length === 0
        ? this.#terms.some(({ leader }) => !this.#swarm.world.isUp(leader))
        : groups.some((group) => !hasQuorum({ quorum: quorumOf(this.#swarm, group) }));
    if (isLost === this.#isQuorumLost) return;
    this.#isQuorumLost = isLost;
    this.#sawHopelessCampaign = false;
    this.#log.record(isLost ? { what: 'quorum-lost' } : { what: 'quorum-back', hasLeader: this.#isLed });
  }

  #depose(): void {
    if (!this.#isLed) return;
    this.#endTerm();
    this.#log.record({ what: 'no-leader' });
  }

  #endTerm(): void {
    const current = this.#terms.at(-1);
    if (current !== undefined) current.to ??= this.#log.now;
  }
}
