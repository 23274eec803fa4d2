// The page layout: the diagram with the timeline and the terminal below it, and a side panel.

import type { JSX } from 'preact';
import { Diagram } from './diagram/diagram.tsx';
import { EditorLayer } from './editor/editor-layer.tsx';
import { ChapterCard } from './panels/chapters.tsx';
import { Dialogs } from './panels/dialogs.tsx';
import { FirstStep } from './panels/first-step.tsx';
import { DiagramCover, Lessons } from './panels/lessons.tsx';
import { MenuLayer } from './panels/menu.tsx';
import { Notices } from './panels/notices.tsx';
import { Bar, Glance, Sheet } from './panels/phone.tsx';
import { Side } from './panels/side.tsx';
import { Definition } from './panels/term.tsx';
import { Top } from './panels/top-bar.tsx';
import { WhatIfProgress } from './panels/what-if.tsx';
import { hidden } from './state/embedding.ts';
import { isFirstScreen } from './state/first-world.ts';
import { isCauseHidden } from './state/lesson.ts';
import { part, phone } from './state/preferences.ts';
import { presentation } from './state/presentation.ts';
import { beside, machines } from './state/world.ts';
import { currentHeight, isMaximised } from './terminal/size.tsx';
import { Terminal } from './terminal/terminal.tsx';
import { texts } from './texts/texts.ts';
import { Play } from './timeline/controls.tsx';
import { Track } from './timeline/track.tsx';

export function Page(): JSX.Element {
  const Presentation = presentation.value;
  if (Presentation === undefined) return phone.value ? <Phone /> : <Wide />;
  return (
    <Presentation>
      <Hatches />
    </Presentation>
  );
}

function Wide(): JSX.Element {
  const look = beside.value !== undefined ? 'two' : machines.value.length > 12 ? 'many' : '';
  return (
    <div
      class={`page ${look} ${hidden} ${isMaximised.value ? 'maximised' : ''}`}
      style={{ '--terminal': `${currentHeight()}px` }}
    >
      <Hatches />
      {/* The one thing to do on the first screen is the first tab stop. */}
      {isFirstScreen.value && <Side key="side" />}
      <Top />
      {isCauseHidden.value ? <DiagramCover /> : <Diagram />}
      <section class="time" aria-label={texts.value.time}>
        <Play />
        <Track />
      </section>
      <Terminal />
      {!isFirstScreen.value && <Side key="side" />}
      <Layers />
    </div>
  );
}

/** Shows one part at a time. The timeline and the navigation stay at the bottom. */
function Phone(): JSX.Element {
  return (
    <div class={`phone ${hidden}`} data-part={part.value}>
      <Hatches />
      <Top />
      <main>
        {part.value !== 'picture' && <h1 class="unseen">{texts.value[part.value]}</h1>}
        {part.value === 'terminal' && !isCauseHidden.value && <Glance />}
        {isCauseHidden.value ? <DiagramCover /> : <Diagram />}
        <Terminal />
        {part.value === 'story' && <Side />}
        {part.value === 'lessons' && (
          <div class="side">
            <div class="panel">
              <Lessons />
            </div>
          </div>
        )}
        {part.value === 'picture' && <FirstStep />}
        {part.value === 'picture' && <ChapterCard />}
        {part.value === 'picture' && <Sheet />}
      </main>
      <section class="strip" aria-label={texts.value.time}>
        <Play />
        <Track />
      </section>
      <Bar />
      <Layers />
    </div>
  );
}

/** Notices, menus and dialogs. */
function Layers(): JSX.Element {
  return (
    <>
      <div class="notices">
        <WhatIfProgress />
        <Notices />
      </div>
      <MenuLayer />
      <Definition />
      <Dialogs />
      <EditorLayer />
      <p class="drop-here">{texts.value.dropHere}</p>
    </>
  );
}

/** Fill patterns for the SVG drawings. */
function Hatches(): JSX.Element {
  const hatch = (id: string, colour: string, opacity: number) => (
    <pattern id={id} width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
      <path d="M0 0V6" stroke={colour} stroke-width="1.25" opacity={opacity} />
    </pattern>
  );
  return (
    <svg class="hatches" width="0" height="0" aria-hidden="true">
      <defs>
        {hatch('hatch', 'var(--edge)', 0.6)}
        {hatch('gap', 'var(--bad)', 0.7)}
      </defs>
    </svg>
  );
}
