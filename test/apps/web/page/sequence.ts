// The actions of a user in the built page, and what the page and its worker then hold.

import type { BrowserContextOptions, Locator, Page } from 'playwright-core';
import { emptyPlan } from '../../../../src/apps/web/first-plan.ts';
import { en as t } from '../../../../src/apps/web/page/texts/en.ts';
import type { Frame, ToPage, ToWorker } from '../../../../src/apps/web/protocol.ts';
import type { TypedLine } from '../../../../src/apps/web/worker/run.ts';
import { runOf } from '../../../../src/apps/web/worker/worlds.ts';
import { release } from '../../../../src/lab/base/release.ts';
import { linkText } from '../../../../src/lab/session/plan/link.ts';
import type { PlanLine } from '../../../../src/lab/session/plan/plan.ts';

/** A link opens paused, and with reduced motion nothing starts the clock. */
export const paused: BrowserContextOptions = {
  viewport: { width: 1366, height: 768 },
  reducedMotion: 'reduce',
};

export async function linkOf(lines: readonly PlanLine[], until: string, workers = 3): Promise<string> {
  const plan = { ...emptyPlan, cluster: { managers: 3, workers }, lines, until };
  return await linkText({ plan, digest: (await runOf(plan)).swarm.world.digest, release });
}

export type Pane = 'A' | 'B';

/** The button that opens a machine's menu. A page that compares nothing is pane A. */
export function machineIn(page: Page, name: string, pane: Pane = 'A'): Locator {
  const machine = `[data-machine="${name}"]`;
  const buttons = page.locator(`#stage :is(button${machine}, ${machine} .of-machine)`);
  return pane === 'A' ? buttons.first() : buttons.nth(1);
}

/** Chooses an entry of the branch menu. */
export async function choose(page: Page, name: RegExp): Promise<void> {
  await page.locator('button.branch').click();
  await page.getByRole('menuitem', { name }).first().click();
}

interface Probe {
  tell(message: ToWorker): void;
  /** The stored form of all branches, once the worker has handled the earlier messages. */
  save(): Promise<string>;
  frame?: Frame;
  shown: number;
  /** The page's questions that have no answer yet. */
  readonly asked: Set<number>;
  /** How often the worker has dealt with a world to open. */
  begun: number;
}

declare global {
  interface Window {
    probe: Probe;
  }
}

/** Runs in the page, before its own scripts. It listens to the worker that holds the world. */
export function addProbe(): void {
  window.Worker = class extends Worker {
    constructor(...args: ConstructorParameters<typeof Worker>) {
      super(...args);
      const post = this.postMessage.bind(this);
      const waiting = new Map<number, (text: string) => void>();
      const probe: Probe = {
        tell: post,
        save: () =>
          new Promise((resolve) => {
            // The page's own IDs are positive.
            const id = -1 - waiting.size;
            waiting.set(id, resolve);
            post({ kind: 'ask', id, question: { about: 'file', as: 'page' } } satisfies ToWorker);
          }),
        shown: 0,
        asked: new Set(),
        begun: 0,
      };
      window.probe = probe;
      this.postMessage = (message: ToWorker) => {
        if (message.kind === 'ask') probe.asked.add(message.id);
        post(message);
      };
      this.addEventListener('message', ({ data }: MessageEvent<ToPage>) => {
        if (data.kind === 'frame') probe.frame = data.frame;
        if (data.kind === 'branches') probe.shown = data.shown;
        if (data.kind === 'begun') probe.begun += 1;
        if (data.kind !== 'answer') return;
        probe.asked.delete(data.id);
        if ('text' in data.answer) waiting.get(data.id)?.(data.answer.text);
      });
    }
  };
}

export interface Place {
  readonly shown: number;
  readonly beside: number | undefined;
  readonly now: number;
}

export interface State {
  readonly place: Place;
  /** Each branch with its lines and its end. */
  readonly work: readonly { readonly lines: readonly TypedLine[]; readonly end: number }[];
  /** The stored form of the branches. */
  readonly text: string;
}

/** Waits until the worker has handled every message, and the page has drawn the result. */
export async function stateOf(page: Page): Promise<State> {
  const { text, place } = await page.evaluate(async () => {
    const { probe } = window;
    for (let before = ''; ; ) {
      const text = await probe.save();
      // Preact runs its effects after the next paint.
      await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
      const { now = 0, beside } = probe.frame ?? {};
      const place = { shown: probe.shown, beside: beside?.branch, now };
      const isAtRest = probe.asked.size === 0 && (beside?.picture.now ?? now) >= now;
      const after = isAtRest ? JSON.stringify([text, place]) : '';
      if (isAtRest && after === before) return { text, place };
      before = after;
    }
  });
  const branches: State['work'] = JSON.parse(text).branches;
  return { place, text, work: branches.map(({ lines, end }) => ({ lines, end })) };
}

/** A machine whose menu and explanation are read. */
export interface Subject {
  readonly machine: string;
  readonly pane: Pane;
}

export async function askWhy(page: Page, { machine, pane }: Subject): Promise<void> {
  await machineIn(page, machine, pane).click();
  await page.getByRole('menuitem', { name: t.actions.why(machine) }).click();
}

/** The text of each panel. The open tab is read first, and is opened again at the end. */
export async function panelsOf(page: Page): Promise<Record<string, string>> {
  const textOf = async (selector: string) => (await page.locator(selector).allInnerTexts()).join('\n');
  const panels: Record<string, string> = {};
  const open = await textOf('.side [aria-selected="true"]');
  const others = (await page.locator('.side [role="tab"]').allInnerTexts()).filter(
    (name) => name !== open && name !== t.lessons,
  );
  for (const name of [open, ...others]) {
    await page.getByRole('tab', { name, exact: true }).click();
    await stateOf(page);
    panels[name] = await textOf('#words');
  }
  await page.getByRole('tab', { name: open, exact: true }).click();
  panels.branches = await textOf('.top .branch');
  panels.clock = await textOf('.clock');
  panels.stage = await textOf(
    '#stage :is(.headline, .future > header, .svc, .pending, article, .update-view)',
  );
  const buttons = await page.locator('#stage [data-machine="worker2"] .of-machine').all();
  for (const [i, button] of buttons.entries()) {
    await button.click();
    await page.getByRole('menu').waitFor();
    panels[`menu ${i}`] = await textOf('.menu');
    await page.keyboard.press('Escape');
  }
  return panels;
}
