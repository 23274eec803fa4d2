// The world of a page, in a thread of its own: takes what the page says, and lets time pass by the visitor's clock.

import {
  type CheckProgress,
  type CheckRequest,
  checkerName,
  type ToPage,
  type ToWorker,
} from '../protocol.ts';
import { defectText } from './bug-text.ts';
import { firstFrame } from './first-frame.ts';
import type { Playground } from './playground.ts';
import type { Finding, Inquiry, Thread } from './why.ts';

/** How long a turn may take before the page is heard again, milliseconds. */
const mostTurn = 14;

const waiting: ToWorker[] = [];
let isRunning = false;
/** After a defect time stands still until the visitor does something. */
let isBroken = false;
/** What engines say when a program wants more memory than there is. */
const noMemory =
  /allocation failed|out of memory|invalid (?:typed )?array length|invalid string length|maximum size exceeded/i;

function post(message: ToPage): void {
  self.postMessage(message);
}

/** The name of the thread that looks for causes: it runs this very file, so a page loads nothing more for it. */
const explainerName = 'explainer';

function startExplainer(hear: (finding: Finding) => void): Thread {
  const thread = new Worker(self.location.href, { type: 'module', name: explainerName });
  thread.addEventListener('message', ({ data }: MessageEvent<Finding>) => hear(data));
  return thread;
}

async function explain(): Promise<void> {
  const questions: Inquiry[] = [];
  let answer = (question: Inquiry): void => {
    questions.push(question);
  };
  self.addEventListener('message', ({ data }: MessageEvent<Inquiry>) => answer(data));
  const { Explainer } = await import('./playground.ts');
  const explainer = new Explainer();
  answer = (question) => self.postMessage(explainer.answer(question));
  questions.forEach(answer);
}

async function runCheck({ data }: MessageEvent<CheckRequest>): Promise<void> {
  const report = (progress: CheckProgress): void => self.postMessage(progress);
  try {
    const { check } = await import('./check.ts');
    await check(data, report);
  } catch (error) {
    report({ kind: 'failed', reason: defectText(error) });
  }
}

function play(): void {
  self.addEventListener('message', ({ data }: MessageEvent<ToWorker>) => {
    waiting.push(data);
    if (!isRunning) run().catch(tellDefect);
  });
}

if (self.name === explainerName) void explain();
else if (self.name === checkerName) self.addEventListener('message', runCheck, { once: true });
else play();

async function run(): Promise<void> {
  isRunning = true;
  const [first] = waiting;
  try {
    if (first?.kind === 'begin' && first.world.kind === 'plan' && first.world.plan.lines.length === 0) {
      post({ kind: 'frame', frame: firstFrame(first.world.plan) });
    }
  } catch {
    // Whoever opens the world says what is wrong with it.
  }
  const { Playground, whyThere } = await import('./playground.ts');
  const playground = new Playground(post, () => performance.now(), whyThere(startExplainer));
  for (;;) {
    await turn(playground);
    await new Promise((resolve) => setTimeout(resolve, 2));
  }
}

/** One thing after the other: whoever types waits until the line before has been read. */
async function turn(open: Playground): Promise<void> {
  try {
    for (let message = waiting.shift(); message !== undefined; message = waiting.shift()) {
      // The page asks for the world now and then to keep it.
      if (message.kind !== 'ask') isBroken = false;
      await open.take(message);
    }
    if (!isBroken) await open.turn(mostTurn);
  } catch (error) {
    isBroken = true;
    tellDefect(error);
  }
}

function tellDefect(error: unknown): void {
  const text = defectText(error);
  post({ kind: 'notice', notice: noMemory.test(text) ? { what: 'full' } : { what: 'broken', text } });
}
