// The entry point of the child processes of `seed-process.ts`: runs each job that it is sent, in order.

import process from 'node:process';
import { ScenarioFailure } from '../base/failure.ts';
import { type Job, runJob } from './job.ts';
import type { JobReply } from './seed-process.ts';

async function replyTo(job: Job): Promise<JobReply> {
  try {
    return { outcomes: await runJob(job) };
  } catch (error) {
    if (error instanceof ScenarioFailure) return { error: error.message };
    throw error;
  }
}

let previous = Promise.resolve();
process.on('message', (job: Job) => {
  previous = previous.then(async () => {
    const reply = await replyTo(job);
    // The parent process may be gone.
    if (process.connected) process.send?.(reply);
  });
});
// Ctrl-C reaches every process of a terminal. The parent ends this one after the seed in progress.
process.on('SIGINT', () => {});
