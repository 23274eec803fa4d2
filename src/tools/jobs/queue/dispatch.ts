// Runs a sweep (a series of simulated runs, such as a campaign) through a Redis queue. The runs are split into shards
// of a few seeds. Each shard is one BullMQ job, which a `swarmlab worker` takes and executes.

import { randomUUID } from 'node:crypto';
import { EventEmitter, once } from 'node:events';
import { setTimeout } from 'node:timers/promises';
import type { Queue, QueueEvents } from 'bullmq';
import { ScenarioFailure } from '../../../lab/base/failure.ts';
import { release } from '../../../lab/base/release.ts';
import { abandonment } from '../../io/abandon.ts';
import type { Job, QueueResults, Work } from '../job.ts';
import { withoutHiddenValues } from './hide-values.ts';
import { aborted, type Link, type LinkOptions, openLink, queueName, releasesAt } from './link.ts';

/**
 * The most shards on the queue at once: enough for many workers, while other sweeps still get their turn.
 */
const maxPending = 256;
/** The most characters of all jobs on the queue, since a user's files may be long. */
const maxCharacters = 32 * 1024 * 1024;
/** This many shards at the start have one seed each, so that a short sweep is spread over many workers. */
const singleSeedShards = 100;
const maxSeedsPerShard = 10;
/** A shard that crashes its worker is attempted this many times. */
const maxAttempts = 3;
/** How many events Redis keeps, for all sweeps together. */
const maxEvents = 1_000;
/**
 * Events may be trimmed before the sweep has read them, as while its computer sleeps. So shards are added
 * again at this interval, in ms.
 */
const resubmitInterval = 60_000;

/** A stopped sweep removes the shards that no worker has started. */
export interface QueuedSweep<Outcome>
  extends Work<Outcome>,
    QueueResults<Outcome>,
    Omit<LinkOptions, 'stop'> {
  /** Gets messages about the state of the queue. */
  readonly onMessage: (text: string) => void;
  /** How long a stopped sweep waits for the shards in progress, milliseconds. Default: 10 seconds. */
  readonly grace?: number;
}

/**
 * Runs seeds on the workers of a queue.
 * @throws ScenarioFailure when some of them have no outcome
 */
export async function runOnQueue<Outcome>(address: string, sweep: QueuedSweep<Outcome>): Promise<void> {
  const jobOf = withoutHiddenValues(sweep.jobOf);
  const link = await openLink(address, sweep.onMessage, sweep);
  try {
    await new Dispatcher(link, { ...sweep, jobOf }).run();
  } finally {
    link.close();
  }
}

async function checkWorkers(link: Link, onMessage: (text: string) => void): Promise<void> {
  const releases = await releasesAt(link);
  if (releases === undefined || releases.has(release)) return;
  if (releases.size === 0) {
    onMessage(
      `no worker waits at ${link.place} yet: start some with \`swarmlab worker --queue ${link.place}\``,
    );
    return;
  }
  throw new ScenarioFailure(
    `the workers at ${link.place} have swarmlab ${[...releases].join(' and ')}, and this is ${release}: install the same for both`,
  );
}

class Dispatcher<Outcome> {
  readonly #link: Link;
  readonly #sweep: QueuedSweep<Outcome>;
  readonly #queue: Queue<Job, string>;
  readonly #shards: Iterator<readonly string[]>;
  /** The shards that wait or are in progress, by job ID. */
  readonly #pending = new Map<string, Job>();
  /** The length of the longest job so far, in characters of JSON. */
  #longest = 0;
  /** Why some seeds have no outcome. */
  readonly #errors: string[] = [];
  /** Emits `wake` when there may be something to do. */
  readonly #wakeups = new EventEmitter();
  /** Set when Redis may have lost shards or their events, so that the pending shards must be added again. */
  #needsResubmit = false;
  /** Whether `#wake` was called since the queue was last updated. */
  #wasWoken = false;
  #isOver = false;
  #events: QueueEvents | undefined;

  constructor(link: Link, sweep: QueuedSweep<Outcome>) {
    this.#link = link;
    this.#sweep = sweep;
    this.#shards = shardsOf(sweep.runs);
    this.#queue = new link.bullmq.Queue<Job, string>(queueName, {
      ...link.settings,
      // Remove finished jobs at once: the events carry the outcomes, and a killed sweep must leave no results behind.
      defaultJobOptions: { removeOnComplete: true, removeOnFail: true, attempts: maxAttempts },
      streams: { events: { maxLen: maxEvents } },
    });
    // The link reports outages.
    this.#queue.on('error', () => {});
  }

  /** @throws ScenarioFailure */
  async run(): Promise<void> {
    const { redis, gone, outage, place } = this.#link;
    const { stop, grace = 10_000 } = this.#sweep;
    const resubmit = (): void => {
      this.#needsResubmit = true;
      this.#wake();
    };
    const reminder = setInterval(resubmit, resubmitInterval);
    redis.on('ready', resubmit);
    stop.addEventListener('abort', this.#wake);
    const graceOver = aborted(stop).then(() => setTimeout(grace, undefined, { ref: false }));
    try {
      const message = await Promise.race([this.#start(), graceOver, abandonment, gone]);
      if (message !== undefined) this.#errors.push(`${message}, and run the seeds that are missing`);
    } catch (error) {
      if (error instanceof ScenarioFailure) throw error;
      // Redis rejects a command, or an event cannot be read.
      this.#errors.push(`${place}: ${error instanceof Error ? error.message : String(error)}`);
    } finally {
      this.#isOver = true;
      clearInterval(reminder);
      stop.removeEventListener('abort', this.#wake);
      const cleanUp = Promise.allSettled([this.#removeWaiting(), this.#events?.close()]);
      const isClean = await Promise.race([cleanUp.then(() => true), outage().then(() => false)]);
      if (!isClean && this.#pending.size > 0 && this.#errors.length === 0)
        this.#errors.push(`${place} does not answer: ${this.#pending.size} shards may still be on the queue`);
    }
    const [first, ...others] = this.#errors;
    if (first === undefined) return;
    throw new ScenarioFailure(others.length === 0 ? first : `${first} (and ${others.length} more)`);
  }

  /** Resolves when every shard has ended. It may wait forever for a Redis that does not answer. */
  async #start(): Promise<undefined> {
    await checkWorkers(this.#link, this.#sweep.onMessage);
    this.#events = await this.#listen();
    await Promise.race([this.#work(), this.#events.run()]);
  }

  readonly #wake = (): void => {
    this.#wasWoken = true;
    this.#wakeups.emit('wake');
  };

  async #listen(): Promise<QueueEvents> {
    const { bullmq, settings, redis } = this.#link;
    const [[last = '0'] = []] = await redis.xrevrange(this.#queue.toKey('events'), '+', '-', 'COUNT', 1);
    const events = new bullmq.QueueEvents(queueName, { ...settings, lastEventId: last, autorun: false });
    // The link reports outages.
    events.on('error', () => {});
    events.on('completed', ({ jobId, returnvalue }) => this.#end(jobId, String(returnvalue)));
    events.on('failed', ({ jobId, failedReason }) => this.#end(jobId, '', failedReason));
    events.on('removed', ({ jobId }) => this.#sweep.stop.aborted && this.#pending.delete(jobId));
    for (const name of ['completed', 'failed', 'removed', 'stalled'] as const) events.on(name, this.#wake);
    return events;
  }

  /** @param text the worker's outcomes, as lines of JSON */
  #end(id: string, text: string, reason = 'the result is damaged'): void {
    const job = this.#pending.get(id);
    // The job may belong to another sweep, or may have run twice.
    if (job === undefined) return;
    this.#pending.delete(id);
    const outcomes = outcomesIn(text, this.#sweep);
    const lost = job.runs.slice(outcomes.length);
    outcomes.forEach(this.#sweep.onOutcome);
    if (lost.length === 0) return;
    this.#errors.push(`${this.#link.place}: ${reason}: ${this.#sweep.remedy(lost)}`);
  }

  get #hasRoom(): boolean {
    const { size } = this.#pending;
    return size === 0 || (size < maxPending && size * this.#longest < maxCharacters);
  }

  /** Ends when no shard is pending. */
  async #work(): Promise<undefined> {
    while (!this.#isOver) {
      this.#wasWoken = false;
      if (this.#sweep.stop.aborted) await this.#removeWaiting();
      else await this.#submit();
      if (this.#pending.size === 0) return;
      if (!this.#wasWoken) await once(this.#wakeups, 'wake');
    }
  }

  async #submit(): Promise<void> {
    if (this.#needsResubmit) {
      this.#needsResubmit = false;
      // BullMQ ignores a job whose ID it already has.
      for (const [jobId, job] of this.#pending) await this.#queue.add('shard', job, { jobId });
    }
    while (this.#hasRoom && !this.#isOver && !this.#sweep.stop.aborted) {
      const { value: seeds, done } = this.#shards.next();
      if (done === true) return;
      const jobId = randomUUID();
      const job = this.#sweep.jobOf(seeds);
      this.#pending.set(jobId, job);
      this.#longest = Math.max(this.#longest, JSON.stringify(job).length);
      await this.#queue.add('shard', job, { jobId });
    }
  }

  /** Removes the shards that no worker has started. A `removed` event then deletes each from `#pending`. */
  async #removeWaiting(): Promise<void> {
    await Promise.all(Array.from(this.#pending.keys(), (id) => this.#queue.remove(id)));
  }
}

/** Parses a worker's result. Returns no outcomes if the text is damaged. */
function outcomesIn<Outcome>(text: string, { read }: QueueResults<Outcome>): readonly Outcome[] {
  try {
    return read(text);
  } catch {
    return [];
  }
}

/** Groups seeds into shards. */
function* shardsOf(seeds: Iterable<string>): Generator<readonly string[]> {
  let shard: string[] = [];
  let count = 0;
  for (const seed of seeds) {
    shard.push(seed);
    if (shard.length < (count < singleSeedShards ? 1 : maxSeedsPerShard)) continue;
    yield shard;
    shard = [];
    count++;
  }
  if (shard.length > 0) yield shard;
}
