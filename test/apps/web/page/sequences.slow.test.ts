// Random sequences of commands, rewinds, branches, comparisons, reloads and links in the built page. No work is lost
// without a question, and the panels equal those of a fresh page at the same branch and moment.

import { isDeepStrictEqual } from 'node:util';
import type { Page } from 'playwright-core';
import seedrandom from 'seedrandom';
import { expect, test } from 'vitest';
import { firstPlan } from '../../../../src/apps/web/first-plan.ts';
import { en as t } from '../../../../src/apps/web/page/texts/en.ts';
import { isKey } from '../../../../src/apps/web/worker/changing-line.ts';
import { second } from '../../../../src/simulation/model/duration.ts';
import { caseSeeds, cases, inBothTiers } from '../../../support/tiers.ts';
import { describePage, type Open } from './in-browser.ts';
import {
  addProbe,
  askWhy,
  linkOf,
  machineIn,
  type Pane,
  panelsOf,
  paused,
  type State,
  type Subject,
  stateOf,
} from './sequence.ts';

const commands = [
  'lab crash worker2',
  'lab crash manager3',
  'lab restart worker2',
  'lab isolate worker1',
  'docker node update --availability drain worker2',
  'docker service scale -d hello=7',
  'docker service update --image nginx:1.29 hello',
  'docker service ls > list.txt',
  'cd /tmp',
];
const machines = ['manager1', 'worker1', 'worker2'];
const linkedLines = [...firstPlan.lines, { at: '11s', type: 'docker service scale -d hello=3' }];

/**
 * Every sequence makes two branches first. In the full run it ends with a good link. The gate's sequence never loads its
 * page again, because keep.slow.test.ts has a reload and both kinds of link.
 */
const opening = ['command', 'run', 'rewind', 'command', 'run'] as const;
const essential = ['compare', 'why', 'branch'] as const;
const further = [
  'reload',
  'damagedLink',
  'command',
  'command',
  'run',
  'run',
  'rewind',
  'rewind',
  'menu',
  'whatIf',
  'branch',
  'reload',
  'goodLink',
] as const;
type Action = (typeof essential | typeof further)[number];
/** A fresh page is expensive, so the panels are compared after this many actions. */
const checkInterval = cases(opening.length + essential.length, 5);

class User {
  readonly #page: Page;
  readonly #random: () => number;
  #state: State;
  /** What the Why panel was last asked. */
  #subject: Subject | undefined;

  constructor(page: Page, random: () => number, state: State) {
    this.#page = page;
    this.#random = random;
    this.#state = state;
  }

  #pick<T>(items: readonly T[]): T {
    const item = items[Math.floor(this.#random() * items.length)];
    if (item === undefined) throw new Error('there is nothing to pick');
    return item;
  }

  /** Reads the new state, in which each branch must still have its lines and its time. */
  async #settle(): Promise<State> {
    const before = this.#state;
    this.#state = await stateOf(this.#page);
    for (const [i, { lines, end }] of before.work.entries()) {
      expect(this.#state.work[i]?.lines.slice(0, lines.length), `lines of branch ${i}`).toEqual(lines);
      expect(this.#state.work[i]?.end, `end of branch ${i}`).toBeGreaterThanOrEqual(end);
    }
    return this.#state;
  }

  async #expectUnchanged(): Promise<void> {
    const { place, work } = this.#state;
    expect(await this.#settle()).toMatchObject({ place, work });
  }

  async command(): Promise<void> {
    const { place, work } = this.#state;
    const text = this.#pick(commands);
    await this.#page.locator('.screen').click();
    await this.#page.keyboard.type(`${text}\n`);
    const after = await this.#settle();
    const typed = after.work[after.place.shown]?.lines.findLast((line) => line.text === text);
    // Ctrl-C may have to stop a command first.
    expect(typed?.at).toBeGreaterThanOrEqual(place.now);
    expect(typed?.at).toBeLessThanOrEqual(place.now + second);
    if (place.now < (work[place.shown]?.end ?? 0))
      await this.#page.locator('.screen').getByText(`$ ${text}`).first().waitFor();
  }

  /** Lets up to 20 virtual seconds pass. A chosen speed would not end at the same moment in every run. */
  async run(): Promise<void> {
    const to = this.#state.place.now + Math.round((2 + 18 * this.#random()) * second);
    await this.#page.evaluate((to) => {
      window.probe.tell({ kind: 'catch-up', to });
      window.probe.tell({ kind: 'seek', to });
    }, to);
    await this.#settle();
  }

  async rewind(): Promise<void> {
    const slider = this.#page.getByRole('slider');
    await slider.press('End');
    await this.#settle();
    await slider.press('PageDown');
    for (let i = this.#pick([0, 1, 2]); i > 0; i--) {
      await this.#settle();
      await slider.press('PageDown');
    }
    await this.#settle();
  }

  /** @param isComparison whether to take an entry that compares, or one that shows a branch */
  async #fromBranchMenu(isComparison: boolean): Promise<void> {
    const others = this.#state.work.length - 1;
    if (others === 0) return;
    await this.#page.locator('button.branch').click();
    const index = Math.floor(this.#random() * others) + (isComparison ? others : 0);
    await this.#page.getByRole('menuitem').nth(index).click();
    const { place } = await this.#settle();
    expect(place.beside).not.toBe(place.shown);
  }

  branch(): Promise<void> {
    return this.#fromBranchMenu(false);
  }

  async compare(): Promise<void> {
    if (this.#state.place.beside === undefined) return await this.#fromBranchMenu(true);
    await this.#page.getByRole('button', { name: t.stopComparing }).click();
    await this.#settle();
  }

  /** Undefined if the update view hides the machines. */
  async #pickMachine(panes: readonly Pane[] = ['A', 'B']): Promise<Subject | undefined> {
    const [machine, pane] = [
      this.#pick(machines),
      this.#pick(this.#state.place.beside === undefined ? ['A' as const] : panes),
    ];
    return (await machineIn(this.#page, machine, pane).count()) === 0 ? undefined : { machine, pane };
  }

  /** Crashes or restarts a machine through its menu, which must leave the other pane alone. */
  async menu(): Promise<void> {
    const { place, work } = this.#state;
    const subject = await this.#pickMachine();
    if (subject === undefined) return;
    await machineIn(this.#page, subject.machine, subject.pane).click();
    await this.#page.getByRole('menuitem', { name: /\$ lab (?:crash|restart)/ }).click();
    const after = await this.#settle();
    const [changed = -1, kept] =
      subject.pane === 'A' ? [after.place.shown, place.beside] : [after.place.beside, place.shown];
    expect(after.work[changed]?.lines.at(-1)?.text).toContain(subject.machine);
    if (kept !== undefined) expect(after.work[kept]?.lines).toEqual(work[kept]?.lines);
  }

  async whatIf(): Promise<void> {
    const subject = await this.#pickMachine(['A']);
    if (subject === undefined) return;
    await machineIn(this.#page, subject.machine).click();
    await this.#page.getByRole('menu').waitFor();
    const whatIfs = await this.#page.getByRole('menuitem', { name: t.whatIf }).all();
    await (whatIfs.length === 0 ? this.#page.keyboard.press('Escape') : this.#pick(whatIfs).click());
    await this.#settle();
  }

  async why(): Promise<void> {
    const subject = await this.#pickMachine();
    if (subject === undefined) return;
    this.#subject = subject;
    await askWhy(this.#page, subject);
    await this.#settle();
  }

  async reload(): Promise<void> {
    await this.#page.reload();
    await this.#page.waitForFunction(() => window.probe.begun > 0);
    await this.#expectUnchanged();
  }

  /** Enters a link in the tab. If only the fragment differs, the browser keeps the page. */
  async #enter(link: string): Promise<void> {
    const url = new URL(this.#page.url());
    const isKept = this.#pick([true, false]);
    const begun = isKept ? await this.#page.evaluate(() => window.probe.begun) : 0;
    if (!isKept) await this.#page.goto('about:blank');
    url.hash = link;
    await this.#page.goto(url.href);
    await this.#page.waitForFunction((before) => window.probe.begun > before, begun);
    await this.#page.locator('button.branch').waitFor();
  }

  async damagedLink(): Promise<void> {
    const link = await linkOf(linkedLines, '15s');
    await this.#enter(
      this.#pick([link.slice(0, -40), `${link.slice(0, 60)}${link.slice(70)}`, '1~nonsense']),
    );
    await this.#expectUnchanged();
    const notice = this.#page.getByRole('alert');
    await notice.getByRole('button').last().click();
  }

  async goodLink(): Promise<void> {
    await this.#enter(await linkOf(linkedLines, '15s'));
    await stateOf(this.#page);
    const question = this.#page.getByRole('dialog');
    // The page itself stops the first screen's load with Ctrl-C.
    const commandsOf = ({ work }: State) =>
      work.map(({ lines }) => lines.map(({ text }) => text).filter((text) => !isKey(text)));
    const linked = [linkedLines.map(({ type }) => type)];
    const hasWork = !isDeepStrictEqual(commandsOf(this.#state), linked);
    if (hasWork) expect(await question.count(), 'questions').toBe(1);
    if ((await question.count()) > 0) {
      await this.#expectUnchanged();
      const discards = this.#pick([true, false]);
      await question.getByRole('button', { name: discards ? /^Discard/ : t.cancel }).click();
      if (!discards) return await this.#expectUnchanged();
    }
    this.#state = await stateOf(this.#page);
    expect(this.#state.place).toEqual({ shown: 0, beside: undefined, now: 15 * second });
    expect(commandsOf(this.#state)).toEqual(linked);
  }

  /** The fresh page has a storage of its own, and goes straight to the branch and the moment. */
  async compareWithFreshPage(open: Open, emptyLink: string): Promise<void> {
    const panels = await panelsOf(this.#page);
    const fresh = await open(`#${emptyLink}`, paused, addProbe);
    await fresh.locator('button.branch').waitFor();
    await fresh.evaluate(({ text, place: { shown, beside, now } }) => {
      const { tell } = window.probe;
      tell({ kind: 'begin', world: { kind: 'file', name: 'page', text } });
      tell({ kind: 'branch', branch: shown });
      tell({ kind: 'seek', to: now });
      tell({ kind: 'beside', branch: beside });
    }, this.#state);
    await stateOf(fresh);
    const subject = panels[t.why]?.startsWith(t.nothingChosen) ? undefined : this.#subject;
    if (subject !== undefined) {
      const isHidden = (await machineIn(fresh, subject.machine, subject.pane).count()) === 0;
      // The update view hides the machines, so the question cannot be repeated.
      if (isHidden) delete panels[t.why];
      else await askWhy(fresh, subject);
    }
    expect(await panelsOf(fresh)).toMatchObject(panels);
    await fresh.context().close();
  }
}

describePage('random sequences', 'vite.web.config.ts', (open) => {
  test.each(caseSeeds(1, 6))(
    'lose no work, and show what a fresh page shows: seed %i',
    inBothTiers,
    async (seed) => {
      const random = seedrandom(String(seed));
      const shuffled = [...essential, ...cases<readonly Action[]>([], further)]
        .map((action) => ({ action, rank: random() }))
        .sort((a, b) => a.rank - b.rank);
      const actions = [
        ...opening,
        ...shuffled.map(({ action }) => action),
        ...cases<Action[]>([], ['goodLink']),
      ];
      const emptyLink = await linkOf([], '4s', 0);
      const page = await open(`#${await linkOf(firstPlan.lines, '10s')}`, paused, addProbe);
      await page.locator('button.branch').waitFor();
      const user = new User(page, random, await stateOf(page));
      for (const [i, action] of actions.entries()) {
        try {
          await user[action]();
          if (i >= opening.length && (i + 1) % checkInterval === 0)
            await user.compareWithFreshPage(open, emptyLink);
        } catch (cause) {
          throw new Error(`after ${actions.slice(0, i + 1).join(', ')}: ${cause}`, { cause });
        }
      }
    },
  );
});
