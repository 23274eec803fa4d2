// Presents the tour from the playground as one file, with the keyboard alone. The lesson that uses the same steps
// shares its page, because opening one is slow.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import { afterAll, expect, test } from 'vitest';
import { presentationTexts as w } from '../../../../src/apps/web/page/texts/en/presentation.ts';
import { en as t } from '../../../../src/apps/web/page/texts/en.ts';
import { release } from '../../../../src/lab/base/release.ts';
import { linkText } from '../../../../src/lab/session/plan/link.ts';
import { cli } from '../../../support/built.ts';
import { inFullRun } from '../../../support/tiers.ts';
import { barriers, describePage } from './in-browser.ts';
import { arrivalAt, flawsOnScreen, type Layout, layoutOnScreen, movesIn } from './presenting.ts';
import { mouse } from './visitor.ts';

const folder = mkdtempSync(join(tmpdir(), 'presentation-'));
afterAll(() => rmSync(folder, { recursive: true }));

function expectSteady(layouts: readonly Layout[], minText: number): void {
  expect.soft(movesIn(layouts)).toEqual([]);
  expect(Math.min(...layouts.map(({ smallestText }) => smallestText))).toBeGreaterThanOrEqual(minText);
}

function presenterOf(page: Page) {
  const sentence = async () => (await page.locator('.presentation > header h1').textContent()) ?? '';
  /** Presses a key that leads to the step, and returns the step's sentence. */
  const press = async (key: string, step: number, minFont = 28): Promise<string> => {
    await page.keyboard.press(key);
    await arrivalAt(page, step);
    expect(await page.evaluate(flawsOnScreen, minFont), `step ${step}`).toEqual([]);
    return await sentence();
  };
  return { sentence, press };
}

describePage('the presentation', 'vite.web.config.ts', (open) => {
  const file = join(folder, 'presentation.html');

  function write(...scenario: string[]): void {
    expect(spawnSync(process.execPath, [cli, 'play', ...scenario, '--present', '--html', file]).status).toBe(
      0,
    );
  }

  function present(...scenario: string[]): Promise<Page> {
    write(...scenario);
    return open(pathToFileURL(file).href, { viewport: { width: 1366, height: 768 }, offline: true });
  }

  test(
    'draws the path of a request, and hides a password that was typed in the sandbox',
    inFullRun,
    async () => {
      const lines = [
        'echo DB_PASSWORD=abc12345 | docker config create app.env -',
        'docker service create -q --name web -p 8080:80 nginx',
        'lab load --for 50ms manager1:8080',
      ].map((type) => ({ at: '3s', type }));
      const plan = {
        swarmlab: 'plan',
        version: 1,
        seed: '1',
        cluster: { managers: 1 },
        lines,
        until: '20s',
      } as const;
      const page = await open(`#${await linkText({ plan, digest: '', release })}`, {
        reducedMotion: 'reduce',
      });
      const preview = page.locator('.objects code');
      await preview.getByText('abc12345').waitFor();
      await page.keyboard.press('p');
      const total = await arrivalAt(page, 1);
      const seen = new Set<string | null>();
      for (let step = 2; step <= total; step++) {
        await page.keyboard.press('ArrowRight');
        await arrivalAt(page, step);
        expect(await page.content()).not.toContain('abc12345');
        const kind = await page.locator('.presentation').getAttribute('data-step');
        seen.add(kind);
        if (kind === 'object') expect(await preview.textContent()).toBe('DB_PASSWORD=redacted');
        if (kind === 'request') await page.getByText('client → manager1:8080 → web.1').waitFor();
      }
      expect([...seen]).toEqual(expect.arrayContaining(['object', 'request']));
      await page.keyboard.press('Escape');
      await preview.getByText('abc12345').waitFor();
    },
  );

  test('shows the first and the last steps of the tour, also on a phone, and continues after the sandbox', async () => {
    const page = await present();
    const total = await arrivalAt(page, 1);
    const { sentence, press } = presenterOf(page);
    const first = await sentence();
    const layouts = [await page.evaluate(layoutOnScreen)];
    for (const [i, key] of ['ArrowRight', 'Space', 'PageDown'].entries()) {
      expect(await press(key, i + 2)).not.toBe(first);
      layouts.push(await page.evaluate(layoutOnScreen));
    }
    expectSteady(layouts, 18);
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await press('End', total);
    await page.getByRole('button', { name: w.otherScenario }).waitFor();
    expect(await barriers(page)).toEqual([]);
    // The last step is at the end of the run, where a new presentation would start again.
    await page.keyboard.press('Escape');
    await page.locator('.presentation').waitFor({ state: 'detached' });
    await page.keyboard.press('p');
    await page.locator('.presentation[data-step]').waitFor();
    expect(await page.locator('progress').getAttribute('value')).toBe(String(total));

    await page.setViewportSize({ width: 390, height: 844 });
    const last = await press('ArrowLeft', total - 1, 17);
    expect(last).toContain('follows it in term 3');
    await page.setViewportSize({ width: 1366, height: 768 });
    await page.keyboard.press('Escape');
    await page.locator('.presentation').waitFor({ state: 'detached' });
    expect(await press('p', total - 1)).toBe(last);

    // Lesson 17 follows the learner's own entry with the same steps.
    await page.keyboard.press('Escape');
    await page.evaluate(() => location.assign('#lesson=17'));
    await page.locator('.lesson[data-phase="working"] .main').click();
    const captions = ['1 of 3 managers, and is not', '2 of 3 managers, and is not', 'managers, and is'];
    for (const [i, caption] of captions.entries()) {
      await page.locator('.entry-steps button').nth(i).click();
      await page.getByRole('heading', { name: new RegExp(`\\(web\\) .*${caption} committed`) }).waitFor();
    }
  });

  test('shows the tour to its end and back, on a laptop, a projector and a phone', inFullRun, async () => {
    const page = await present();
    const total = await arrivalAt(page, 1);
    const { sentence, press } = presenterOf(page);

    const sentences = [await sentence()];
    const layouts = [await page.evaluate(layoutOnScreen)];
    for (let step = 2; step <= total; step++) {
      // Motion takes time, so only the first steps have it.
      if (step === 5) await page.emulateMedia({ reducedMotion: 'reduce' });
      sentences.push(await press(['ArrowRight', 'Space', 'PageDown'][step % 3] ?? '', step));
      layouts.push(await page.evaluate(layoutOnScreen));
    }
    expectSteady(layouts, 18);
    await page.getByRole('button', { name: w.otherScenario }).waitFor();
    expect(await barriers(page)).toEqual([]);

    await page.setViewportSize({ width: 1920, height: 1080 });
    for (let step = total - 1; step >= 1; step--)
      expect(await press(step % 2 === 0 ? 'ArrowLeft' : 'PageUp', step)).toBe(sentences[step - 1]);

    await page.setViewportSize({ width: 390, height: 844 });
    const win = sentences.findIndex((each) => each.includes('wins term')) + 1;
    for (let step = 2; step <= win; step++) await press('ArrowRight', step, 17);

    // The sandbox is at the moment of the step, and the presentation goes on from there.
    await page.setViewportSize({ width: 1366, height: 768 });
    await page.keyboard.press('Escape');
    await page.getByRole('heading', { name: /leads term 3/ }).waitFor();
    expect(await press('p', win)).toBe(sentences[win - 1]);
  });

  test('shows the new talk, with its line breaks, after its file was written again', inFullRun, async () => {
    const script = join(folder, 'talk.sh');
    writeFileSync(script, 'lab say Old; docker service create --name old nginx\n');
    const page = await present(script);
    await arrivalAt(page, 1);
    await page.keyboard.press('Escape');
    await mouse.typeAt(page);
    await page.keyboard.type('docker network create -d overlay mine\n');
    await page.locator('.objects').getByText('mine').waitFor();
    await page.keyboard.press('Escape');
    await page.keyboard.press('p');
    await page.locator('.presentation[data-step]').waitFor();

    writeFileSync(script, "lab say $'New\\nsecond line'; docker service create --name new nginx\n");
    write(script);
    await page.reload();
    await page.locator('.presentation[data-step]').waitFor();
    await page.getByRole('button', { name: t.loss({ what: 'swarm' })[2] }).click();
    const caption = page.getByRole('heading', { name: 'New second line' });
    // biome-ignore lint/performance/useDomNodeTextContent: only the rendered text shows whether the line breaks
    expect(await caption.innerText()).toBe('New\nsecond line');
  });

  test('moves the packet of a request again, and Space then goes forward', inFullRun, async () => {
    const script = join(folder, 'request.sh');
    writeFileSync(
      script,
      'docker service create --name web -p 80:80 nginx\nlab say Ask; lab load --for 50ms manager1:80; sleep 1\n',
    );
    const page = await present(script);
    const total = await arrivalAt(page, 1);
    await page.keyboard.press('End');
    let step = total;
    for (
      await arrivalAt(page, step);
      (await page.locator('[data-step="request"]').count()) === 0;
      await arrivalAt(page, --step)
    )
      await page.keyboard.press('ArrowLeft');
    await page.locator('.net:not(.moving) .net-outcomes').waitFor();
    await page.getByRole('button', { name: t.network.replay }).click();
    await page.locator('.net.moving').waitFor();
    await page.keyboard.press('Space');
    await arrivalAt(page, step + 1);
  });

  test('shows a command as text, and without its password', inFullRun, async () => {
    const script = join(folder, 'secret.sh');
    const flags = "-e DB_PASSWORD=Tr0ub4dor1 -e API_TOKEN=$token --label 'a=<img src=x onerror=alert(1)>'";
    writeFileSync(
      script,
      `token=Corr3ct$((40 + 2))Horse\nlab say Create\ndocker service create --name db ${flags} nginx\n`,
    );
    const page = await present(script);
    await arrivalAt(page, 1);
    await page.keyboard.press('ArrowRight');
    const command = await page.locator('.command code').textContent();
    expect(command).toMatch(/DB_PASSWORD=.*API_TOKEN=.*<img src=x onerror=alert\(1\)>/);
    expect(command).not.toMatch(/Tr0ub4dor|Corr3ct/);
  });

  test.for([
    { name: 'part', minText: 18 },
    { name: 'place', minText: 18 },
    { name: 'roll', minText: 18 },
    { name: 'big', minText: 13 },
  ])('keeps the machines of $name in place', inFullRun, async ({ name, minText }) => {
    const page = await present(`test/tools/chapters/presented/${name}.ts`);
    await page.emulateMedia({ reducedMotion: 'reduce' });
    const total = await arrivalAt(page, 1);
    const layouts: Layout[] = [];
    for (let step = 1; step <= total; step++) {
      await arrivalAt(page, step);
      expect.soft(await page.evaluate(flawsOnScreen, 24), `step ${step}`).toEqual([]);
      layouts.push(await page.evaluate(layoutOnScreen));
      await page.keyboard.press('ArrowRight');
    }
    expectSteady(layouts, minText);
  });

  test('moves a task from Pending to its machine, except with reduced motion', inFullRun, async () => {
    const page = await present('test/tools/chapters/presented/place.ts');
    let step = 1;
    for (
      await arrivalAt(page, step);
      (await page.locator('.tray .task').count()) === 0;
      await arrivalAt(page, ++step)
    )
      await page.keyboard.press('ArrowRight');
    const pending = await page.locator('.tray [data-slot="db.1"]').boundingBox();
    // Holds each animation at its start.
    await page.evaluate(() => {
      const { animate } = Element.prototype;
      Element.prototype.animate = function (...parameters) {
        const animation = animate.apply(this, parameters);
        animation.pause();
        return animation;
      };
    });
    const placedAt = async () => {
      await page.keyboard.press('ArrowRight');
      await arrivalAt(page, step + 1);
      const box = await page.locator('.node [data-slot="db.1"]').boundingBox();
      await page.keyboard.press('ArrowLeft');
      await arrivalAt(page, step);
      return Math.hypot((box?.x ?? 0) - (pending?.x ?? 0), (box?.y ?? 0) - (pending?.y ?? 0));
    };
    expect(await placedAt()).toBeLessThan(2);
    await page.emulateMedia({ reducedMotion: 'reduce' });
    expect(await placedAt()).toBeGreaterThan(50);
  });
});
