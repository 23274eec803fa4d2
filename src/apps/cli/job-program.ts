// The entry point of the child processes of `jobs/job-process.ts`: runs each job that it is sent, in order.

import process from 'node:process';
import { ScenarioFailure } from '../../lab/base/failure.ts';
import { type CampaignOptions, type CampaignSpec, runJob } from '../../tools/campaign/spec.ts';
import { abandonRunsWhen, RunAbandoned } from '../../tools/io/abandon.ts';
import { runValues } from '../../tools/io/hiding/masks.ts';
import type { Job } from '../../tools/jobs/job.ts';
import type { JobMessage, JobReply } from '../../tools/jobs/job-process.ts';
import type { SearchSpec } from '../../tools/tolerance/runs.ts';
import type { Variant } from './compare/variant.ts';

/** The self-test has options, but no workload or project. */
type AnyJob = Job<CampaignSpec | SearchSpec | CampaignOptions | Variant>;

async function replyTo(job: AnyJob): Promise<JobReply<unknown>> {
  try {
    const { spec } = job;
    if ('command' in spec) {
      const { runVariant } = await import('./compare/variant.ts');
      return { outcomes: [await runVariant(spec, send)] };
    }
    if ('added' in spec) {
      const { runSearchJob } = await import('../../tools/tolerance/runs.ts');
      return { outcomes: await runSearchJob({ ...job, spec }) };
    }
    if ('workload' in spec || 'project' in spec) return { outcomes: await runJob({ ...job, spec }) };
    const { runSelfTestJob } = await import('../../tools/self-test/strategy.ts');
    return { outcomes: await runSelfTestJob({ ...job, spec }) };
  } catch (error) {
    if (error instanceof ScenarioFailure || error instanceof RunAbandoned) return { error: error.message };
    throw error;
  }
}

function send(message: JobMessage<unknown> | number): void {
  // The parent process may be gone.
  if (process.connected) process.send?.(message, undefined, undefined, () => {});
}

let sentValues = 0;
let previous = Promise.resolve();
process.on('message', (job: AnyJob) => {
  previous = previous.then(async () => {
    const reply = await replyTo(job);
    const message: JobMessage<unknown> = { reply, values: runValues().slice(sentValues) };
    sentValues += message.values.length;
    send(message);
  });
});
// Ignore these signals, which may reach every process of a terminal or a service. The parent ends this
// process.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => {});
// A parent that was killed, as by a second Ctrl-C, cannot end an endless run.
const { ppid } = process;
abandonRunsWhen(() => process.ppid !== ppid);
