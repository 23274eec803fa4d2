// Renders the page and connects it to a worker.

import './styles/index.css';
import { effect } from '@preact/signals';
import { render } from 'preact';
import type { Frame, ToPage } from '../protocol.ts';
import { watchChanges } from './diagram/changed-tasks.ts';
import { takeFlights } from './diagram/messages.tsx';
import { takeMoment } from './diagram/motion.ts';
import { takeRequests } from './diagram/requests.tsx';
import { keepFocus } from './keep-focus.ts';
import { Page } from './page.tsx';
import { DiscardQuestion } from './panels/dialogs.tsx';
import { whatIfProgress } from './panels/what-if.tsx';
import { listenToKeys } from './shortcuts.ts';
import { keepDraft } from './state/editor.ts';
import { openDropped, openPasted } from './state/files.ts';
import { followFirstLoad } from './state/first-world.ts';
import { lessonView } from './state/lesson.ts';
import { followNetwork, network } from './state/network.ts';
import { notify } from './state/notices.ts';
import { takeOutcome } from './state/open-world.ts';
import { followChoices, language, terminal } from './state/preferences.ts';
import { mayDiscard } from './state/replace.ts';
import { followSeeks } from './state/seek.ts';
import { takeOutput, takePrompt } from './state/terminals.ts';
import { answered, connect, tell, type WorkerPort } from './state/worker-link.ts';
import { branches, files, shown, takeFrame } from './state/world.ts';
import { loadTexts, texts } from './texts/texts.ts';

export function start(root: HTMLElement, worker: WorkerPort): void {
  connect(worker);
  followChoices();
  watchChanges();
  followSeeks();
  followNetwork();
  followFirstLoad();
  listenToKeys();
  keepFocus();
  openDropped();
  openPasted();
  keepDraft();
  // Load the user's language before the first render.
  void loadTexts().then(() => render([<Page key="page" />, <DiscardQuestion key="question" />], root));
  effect(() => void loadTexts());
  effect(() => tell({ kind: 'language', language: language.value }));
  effect(() => {
    document.documentElement.lang = texts.value.language;
  });
}

function takeMotion(frame: Frame): void {
  const at = performance.now();
  const isBack = takeMoment(frame, at);
  takeFlights(frame, at, isBack);
  takeRequests(frame, at, isBack);
}

/** Handles a message from the worker. */
export function take(message: ToPage): void {
  switch (message.kind) {
    case 'frame':
      takeMotion(message.frame);
      takeFrame(message.frame);
      if (message.frame.network !== undefined) network.value = message.frame.network;
      break;
    case 'branches':
      branches.value = message.branches;
      shown.value = message.shown;
      break;
    case 'begun':
      takeOutcome(message.outcome);
      break;
    case 'may-discard':
      void mayDiscard({ what: 'commands' }).then((discards) => tell({ kind: 'discard', discards }));
      break;
    case 'answer':
      answered(message);
      break;
    case 'output':
      takeOutput(message);
      break;
    case 'prompt':
      takePrompt(message);
      break;
    case 'files':
      files.value = message.files;
      break;
    case 'typed':
      terminal.value = message.machine;
      break;
    case 'what-if-progress':
      whatIfProgress.value = message.part;
      break;
    case 'lesson':
      lessonView.value = message.view;
      break;
    case 'notice':
      notify(message.notice);
      break;
  }
}
