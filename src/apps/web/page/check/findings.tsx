// The findings of the stack check with their fixes, and the fixes that have been applied.

import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import type { Row } from '../../../../tools/report/report.ts';
import type { FileFix, ReportedFinding } from '../../check-protocol.ts';
import { texts } from '../texts/texts.ts';
import { applyFix, type Check, play, undoFix } from './run.ts';

export function Findings({ check }: { readonly check: Check }): JSX.Element | null {
  const t = texts.value.check;
  const { findings = [], fix } = check.report ?? {};
  if (findings.length === 0) return null;
  return (
    <section class="stack" aria-label={t.findings}>
      <div class="row apart">
        <h3>{t.findings}</h3>
        {findings.length > 1 && <FixButton check={check} fix={fix} label={t.applyAll} />}
      </div>
      {findings.map((finding, i) => (
        <Finding key={i} check={check} finding={finding} number={i + 1} />
      ))}
    </section>
  );
}

interface FindingProps {
  readonly check: Check;
  readonly finding: ReportedFinding;
  readonly number: number;
}

function Finding({ check, finding, number }: FindingProps): JSX.Element {
  const t = texts.value.check;
  const { name, severity, breaks, rows, replay, fix } = finding;
  const label = `${t.severities[severity]} ${number}`;
  return (
    <article class="finding stack tight" aria-label={label}>
      <h4>
        <span class="alarm">{label}</span> {breaks}
      </h4>
      <div class="row">
        {replay && (
          <button type="button" class="button second" onClick={() => play(replay, label)}>
            {t.play}
          </button>
        )}
        <FixButton check={check} fix={fix} label={t.apply} />
        <code>{name}</code>
      </div>
      <details open={number === 1}>
        <summary>{t.details}</summary>
        <Rows rows={rows} />
      </details>
    </article>
  );
}

interface FixProps {
  readonly check: Check;
  readonly fix: FileFix | undefined;
  readonly label: string;
}

/** Disabled once the user has edited a file: a fix replaces whole files, and would discard the edits. */
function FixButton({ check, fix, label }: FixProps): JSX.Element | null {
  if (fix === undefined) return null;
  return (
    <button
      type="button"
      class="button"
      disabled={check.edited.length > 0}
      onClick={() => applyFix(check, fix)}
    >
      {label}
    </button>
  );
}

function Rows({ rows }: { readonly rows: readonly Row[] }): JSX.Element {
  return (
    <dl>
      {rows.flatMap(({ label, text, code }, i) => [
        label !== '' && <dt key={`label ${i}`}>{label}</dt>,
        <dd key={i}>
          {text}
          {code && <pre>{code.lines.join('\n')}</pre>}
        </dd>,
      ])}
    </dl>
  );
}

/** Shows the commands that the applied fixes need. Without them, a pinned service would find no node. */
export function FixCommands({ check }: { readonly check: Check }): JSX.Element | null {
  const commands = check.applied.flatMap(({ fix }) => fix.commands);
  const block = useRef<HTMLDivElement>(null);
  // Scroll to the commands, because on a phone the button of a fix is far below them.
  useEffect(() => {
    block.current?.scrollIntoView({ block: 'nearest' });
  }, [commands.length]);
  if (commands.length === 0) return null;
  return (
    <div ref={block} class="stack tight">
      <p>{texts.value.check.commands}</p>
      <pre>{commands.join('\n')}</pre>
    </div>
  );
}

export function AppliedFixes({ check }: { readonly check: Check }): JSX.Element | null {
  const t = texts.value.check;
  const fixes = check.applied.map(({ fix }) => fix);
  if (fixes.length === 0) return null;
  return (
    <section class="stack tight" aria-label={t.applied}>
      <div class="row apart">
        <h3>{t.applied}</h3>
        <button
          type="button"
          class="button second"
          disabled={check.edited.length > 0}
          onClick={() => undoFix(check)}
        >
          {t.undo}
        </button>
      </div>
      <pre>{fixes.map(({ diff }) => diff).join('')}</pre>
    </section>
  );
}
