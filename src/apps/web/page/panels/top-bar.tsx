// The top bar: the branch menu and page-wide actions.

import type { JSX } from 'preact';
import { saveOneFile } from '../one-file/save.ts';
import { checkDialog } from '../state/check.ts';
import { compareWith, other } from '../state/comparison.ts';
import { editNewest } from '../state/editor.ts';
import { chooseFile, save, savePicture, share } from '../state/files.ts';
import { emptySwarm } from '../state/first-world.ts';
import { showLessons } from '../state/lesson.ts';
import { openWorld } from '../state/open-world.ts';
import { chooseLanguage, chooseTheme, language, phone, theme } from '../state/preferences.ts';
import { present } from '../state/presentation.ts';
import { tell } from '../state/worker-link.ts';
import { beside, branches, shown } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { renameBranch, showBuildSwarm, showKeys, showScenarios } from './dialogs.tsx';
import { type Choice, menuOpener } from './menu.tsx';

/** The site that hosts the page, relative to it. The site's build sets it. */
const site = document.querySelector<HTMLMetaElement>('meta[name="site"]')?.content;

export function Top(): JSX.Element {
  const t = texts.value;
  return (
    <header class="top">
      <a
        class="brand"
        {...(site !== undefined && { href: `${site}${language.value === 'zh' ? 'zh' : 'index'}.html` })}
      >
        <svg width="22" height="20" viewBox="0 0 22 20" aria-hidden="true">
          <circle class="lead" cx="11" cy="5" r="4" />
          <circle class="dot" cx="4" cy="15" r="3" />
          <circle class="dot" cx="18" cy="15" r="3" />
        </svg>{' '}
        swarmlab
      </a>
      <Branches />
      <BackToCheck />
      <nav aria-label={t.page}>{phone.value ? <PhoneButtons /> : <Buttons />}</nav>
    </header>
  );
}

function Arrow(): JSX.Element {
  return (
    <svg width="10" height="10" viewBox="0 0 10 10" aria-hidden="true">
      <path d="M2 3.5 5 6.5 8 3.5" fill="none" stroke="currentColor" stroke-width="1.5" />
    </svg>
  );
}

/** The shown branch, and the one it is compared with. */
function Branches(): JSX.Element | null {
  const t = texts.value;
  const all = branches.value;
  const here = all.find(({ id }) => id === shown.value);
  if (here === undefined) return null;
  const compares = beside.value !== undefined;
  const compared = all.find(({ id }) => id === other.value);
  const others = all.filter(({ id }) => id !== here.id);
  const choices: readonly Choice[] = [
    ...others.map((branch) => ({
      what: branch.name,
      more:
        branch.parted === undefined
          ? t.firstBranch
          : `${t.partedAt(branch.parted.at)}${branch.line === undefined ? '' : `: ${branch.line}`}`,
      choose: () => tell({ kind: 'branch', branch: branch.id }),
    })),
    ...(compares
      ? []
      : others.map((branch) => ({
          what: t.compareWith(branch.name),
          choose: () => compareWith(branch.id),
        }))),
    { what: t.renameIt(here.name), choose: () => renameBranch(here) },
    { what: t.startOver, more: t.startOverMore, choose: () => void openWorld(emptySwarm) },
    { what: t.buildSwarm, more: t.buildSwarmMore, choose: showBuildSwarm },
  ];
  return (
    <>
      <button type="button" class="branch" {...menuOpener(t.branches, () => choices)}>
        {compares ? <span class="ab">A</span> : <span>{t.branch}</span>} <b>{here.name}</b> <Arrow />
      </button>
      {compares && compared !== undefined && (
        <span class="branch">
          <span class="ab b">B</span> <b>{compared.name}</b>
        </span>
      )}
      {compares && (
        <button type="button" class="quiet" onClick={() => compareWith(undefined)}>
          {t.stopComparing}
        </button>
      )}
    </>
  );
}

function saveChoices(): readonly Choice[] {
  const t = texts.value;
  const all = branches.value;
  const branch = all.length > 1 ? all[shown.value]?.name : undefined;
  return [
    { what: t.savePlan, more: t.savePlanMore, choose: () => void save('plan') },
    { what: t.saveScript, more: t.saveScriptMore, choose: () => void save('script') },
    {
      what: branch === undefined ? t.saveSession : t.saveSessionOf(branch),
      more: t.saveSessionMore,
      choose: () => void save('session'),
    },
    { what: t.saveOneFile, more: t.saveOneFileMore, choose: () => void saveOneFile() },
    { what: t.saveSvg, more: t.savePictureMore, choose: () => void savePicture('svg') },
    { what: t.savePng, more: t.savePictureMore, choose: () => void savePicture('png') },
  ];
}

function Buttons(): JSX.Element {
  const t = texts.value;
  const other = theme.value === 'dark' ? 'light' : 'dark';
  const isChinese = language.value === 'zh';
  const button = (label: string, onClick: () => void) => (
    <button type="button" class="quiet" onClick={onClick}>
      {label}
    </button>
  );
  return (
    <>
      {button(t.lessons, showLessons)}
      {button(t.scenarios.title, showScenarios)}
      {button(t.present, present)}
      {site !== undefined && (
        <a class="quiet" href={`${site}docs/index.html`}>
          {t.manual}
        </a>
      )}
      {button(t.files, editNewest)}
      {button(t.share, () => void share())}
      <button type="button" class="quiet" {...menuOpener(t.save, saveChoices)}>
        {t.save}
      </button>
      {button(t.open, chooseFile)}
      {button(t[other], () => chooseTheme(other))}
      <button
        type="button"
        class="quiet"
        lang={isChinese ? 'en' : 'zh-CN'}
        onClick={() => chooseLanguage(isChinese ? 'en' : 'zh')}
      >
        {t.otherLanguage}
      </button>
      <button type="button" class="quiet" onClick={showKeys}>
        {t.keys} <kbd>?</kbd>
      </button>
    </>
  );
}

/** On a phone: share, and a menu with the rest. */
function PhoneButtons(): JSX.Element {
  const t = texts.value;
  const other = theme.value === 'dark' ? 'light' : 'dark';
  const rest: readonly Choice[] = [
    ...(site === undefined
      ? []
      : [{ what: t.manual, choose: () => location.assign(`${site}docs/index.html`) }]),
    { what: t.scenarios.title, choose: showScenarios },
    { what: t.present, choose: present },
    { what: t.files, choose: editNewest },
    ...saveChoices().map((choice) => ({ what: `${t.save}: ${choice.what}`, choose: choice.choose })),
    { what: t.openFile, choose: chooseFile },
    { what: t[other], choose: () => chooseTheme(other) },
    { what: t.otherLanguage, choose: () => chooseLanguage(language.value === 'zh' ? 'en' : 'zh') },
  ];
  return (
    <>
      <button type="button" class="touch" aria-label={t.share} onClick={() => void share()}>
        <svg width="20" height="20" viewBox="0 0 20 20" aria-hidden="true">
          <path d="M10 12V3m-3.5 3L10 2.5 13.5 6M5 9.5H4v8h12v-8h-1" />
        </svg>
      </button>
      <button type="button" class="touch" aria-label={t.menu} {...menuOpener(t.menu, () => rest)}>
        <svg width="20" height="20" viewBox="0 0 20 20" aria-hidden="true">
          <path d="M3 6h14M3 10h14M3 14h14" />
        </svg>
      </button>
    </>
  );
}

function BackToCheck(): JSX.Element | null {
  if (checkDialog.value === 'none') return null;
  return (
    <button
      type="button"
      class={`back-to-check ${phone.value ? 'touch' : 'button second'}`}
      onClick={() => {
        checkDialog.value = 'open';
      }}
    >
      <svg width="16" height="16" viewBox="0 0 16 16" aria-hidden="true">
        <path d="M1.5 2.5h13v11h-13zM1.5 8h13M6 2.5v11M10 2.5v11" />
      </svg>
      <span class={phone.value ? 'unseen' : ''}>{texts.value.check.back}</span>
    </button>
  );
}
