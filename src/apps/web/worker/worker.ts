// The worker's entry point. It handles the page's messages and advances virtual time by the wall clock.

import { type CheckOrder, type CheckProgress, checkerName } from '../check-protocol.ts';
import type { ToPage, ToWorker } from '../protocol.ts';
import { type FromRecorder, type ListedScenario, recorderName } from '../scenario-protocol.ts';
import { bugText } from './bug-text.ts';
import type { Playground } from './playground.ts';
import type { ExplainRequest, ExplainResponse, Thread } from './why.ts';

/** The time after which a turn yields to the page's messages, in milliseconds. */
const turnBudget = 14;

const waiting: ToWorker[] = [];
let isRunning = false;
/** After a bug, time stays paused until the user does something. */
let isBroken = false;
/** The messages of JavaScript engines when memory runs out. */
const noMemory =
  /allocation failed|out of memory|invalid (?:typed )?array length|invalid string length|maximum size exceeded/i;

function post(message: ToPage): void {
  self.postMessage(message);
}

/** The name of the worker that computes explanations. It runs this same file, so nothing more is downloaded. */
const explainerName = 'explainer';

function startExplainer(onResponse: (response: ExplainResponse) => void): Thread {
  const thread = new Worker(self.location.href, { type: 'module', name: explainerName });
  thread.addEventListener('message', ({ data }: MessageEvent<ExplainResponse>) => onResponse(data));
  return thread;
}

async function explain(): Promise<void> {
  const questions: ExplainRequest[] = [];
  let answer = (question: ExplainRequest): void => {
    questions.push(question);
  };
  self.addEventListener('message', ({ data }: MessageEvent<ExplainRequest>) => answer(data));
  const { Explainer } = await import('./playground.ts');
  const explainer = new Explainer();
  answer = (question) => self.postMessage(explainer.answer(question));
  questions.forEach(answer);
}

async function runCheck({ data }: MessageEvent<CheckOrder>): Promise<void> {
  const report = (progress: CheckProgress): void => self.postMessage(progress);
  try {
    const { check } = await import('./check.ts');
    await check(data, report);
  } catch (error) {
    report({ kind: 'failed', reason: bugText(error) });
  }
}

function recordScenarios(): void {
  const report = (message: FromRecorder): void => self.postMessage(message);
  import('./scenario-files.ts').then(
    ({ catalogue }) => {
      self.addEventListener('message', ({ data }: MessageEvent<ListedScenario>) => {
        try {
          report({ kind: 'recorded', name: data.name, text: JSON.stringify(catalogue.record(data).plan) });
        } catch (error) {
          report({ kind: 'failed', reason: error instanceof Error ? error.message : String(error) });
        }
      });
      report({ kind: 'list', topics: catalogue.topics });
    },
    () => report({ kind: 'not loaded' }),
  );
}

function play(): void {
  self.addEventListener('message', ({ data }: MessageEvent<ToWorker>) => {
    waiting.push(data);
    if (!isRunning) run().catch(reportBug);
  });
}

if (self.name === explainerName) void explain();
else if (self.name === checkerName) self.addEventListener('message', runCheck, { once: true });
else if (self.name === recorderName) recordScenarios();
else play();

async function run(): Promise<void> {
  isRunning = true;
  const { Playground, whyThere } = await import('./playground.ts');
  const playground = new Playground(post, () => performance.now(), whyThere(startExplainer));
  for (;;) {
    await turn(playground);
    await new Promise((resolve) => setTimeout(resolve, 2));
  }
}

/** Handles messages in order, each to completion, and then advances time. */
async function turn(open: Playground): Promise<void> {
  try {
    for (let message = waiting.shift(); message !== undefined; message = waiting.shift()) {
      // Periodic requests to store the world are not user actions.
      if (message.kind !== 'ask') isBroken = false;
      await open.take(message);
    }
    if (!isBroken) await open.turn(turnBudget);
  } catch (error) {
    isBroken = true;
    reportBug(error);
  }
}

function reportBug(error: unknown): void {
  const text = bugText(error);
  post({ kind: 'notice', notice: noMemory.test(text) ? { what: 'full' } : { what: 'broken', text } });
}
