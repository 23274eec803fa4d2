// Resizing and maximising the terminal on wide screens.

import { computed, signal } from '@preact/signals';
import type { JSX } from 'preact';
import { chooseTerminalHeight, terminalHeight } from '../state/preferences.ts';
import { raftStage } from '../state/views.ts';
import { beside, machines } from '../state/world.ts';
import { texts } from '../texts/texts.ts';

/** Pixels. */
const minHeight = 80;
/** Pixels that stay free for the top bar, the headline and the timeline. */
const reserved = 220;
const keyStep = 34;

/** Many machines and two branches need more room. */
const isCrowded = computed(() => machines.value.length > 12 || beside.value !== undefined);

export const isMaximised = signal(false);

export function toggleMaximised(): void {
  isMaximised.value = !isMaximised.value;
}

/** The height in pixels. The default shows all of `docker node ls` for six machines. */
export function currentHeight(): number {
  const isTall = innerHeight > 860;
  const givesWay = isCrowded.value || (!isTall && raftStage.value !== undefined);
  return terminalHeight.value ?? (givesWay ? 144 : isTall ? 228 : 194);
}

function resize(height: number): void {
  isMaximised.value = false;
  chooseTerminalHeight(Math.round(Math.max(minHeight, Math.min(innerHeight - reserved, height))));
}

export function Divider(): JSX.Element {
  const max = innerHeight - reserved;
  const height = isMaximised.value ? max : Math.min(max, currentHeight());
  return (
    // biome-ignore lint/a11y/useSemanticElements: a focusable separator is a widget, which <hr> is not.
    <div
      class="divider"
      role="separator"
      tabIndex={0}
      aria-label={texts.value.terminalHeight}
      aria-orientation="horizontal"
      aria-valuemin={minHeight}
      aria-valuemax={max}
      aria-valuenow={height}
      onPointerDown={(event) => {
        event.preventDefault();
        event.currentTarget.setPointerCapture(event.pointerId);
      }}
      onPointerMove={({ currentTarget, pointerId, clientY }) => {
        const bottom = currentTarget.parentElement?.getBoundingClientRect().bottom ?? innerHeight;
        if (currentTarget.hasPointerCapture(pointerId)) resize(bottom - clientY);
      }}
      onDblClick={toggleMaximised}
      onKeyDown={(event) => {
        const to = { ArrowUp: height + keyStep, ArrowDown: height - keyStep, Home: minHeight, End: max }[
          event.key
        ];
        if (to !== undefined) resize(to);
        else if (event.key === 'Enter') toggleMaximised();
        else return;
        event.preventDefault();
      }}
    />
  );
}

export function MaximiseButton(): JSX.Element {
  const label = isMaximised.value ? texts.value.restoreTerminal : texts.value.maximiseTerminal;
  return (
    <button
      type="button"
      class="maximise"
      aria-label={label}
      title={`${label} (Alt Enter)`}
      onClick={toggleMaximised}
    >
      <svg width="14" height="14" viewBox="0 0 14 14" aria-hidden="true">
        <path d={isMaximised.value ? 'M13 5.5H8.5V1M1 8.5h4.5V13' : 'M8.5 1H13v4.5M5.5 13H1V8.5'} />
      </svg>
    </button>
  );
}
