// The dialog of the stack check: the verdict, the grid of results with its questions and caveats, and the findings.

import '../styles/check.css';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { Section } from '../../../../tools/stack-check/report/content.ts';
import { Modal } from '../panels/dialogs.tsx';
import { checkDialog } from '../state/check.ts';
import { language, pace, phone } from '../state/preferences.ts';
import { tell } from '../state/worker-link.ts';
import { speed } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { Addresses } from './addresses.tsx';
import { Answers } from './answers.tsx';
import { Files } from './files.tsx';
import { AppliedFixes, Findings, FixCommands } from './findings.tsx';
import { Legend, Table } from './grid.tsx';
import { type Check, cancelCheck, checkAgain, check as current, isRunning } from './run.ts';

export function CheckDialog(): JSX.Element | null {
  const t = texts.value.check;
  const check = current.value;
  // Pause the swarm behind the dialog, because it would take processor time from the check.
  const [speedBefore] = useState(speed.peek());
  useEffect(() => tell({ kind: 'speed', speed: 0 }), []);
  // Check again if the language has changed while the dialog was closed, or if a reload has dropped the findings.
  useEffect(() => {
    if (check !== undefined && check.language !== language.value) checkAgain(check);
  }, []);
  const close = () => {
    checkDialog.value = 'closed';
    tell({ kind: 'speed', speed: speedBefore > 0 ? pace.value : 0 });
  };
  if (check === undefined) return null;
  const { grid, report, reason, lines = [] } = check;
  return (
    <Modal title={t.title} class="editor stack-check" closeLabel={texts.value.close} onClose={close}>
      <Status check={check} />
      <div class="check-parts">
        <div class="check-grid stack">
          <FixCommands check={check} />
          {reason !== undefined && <pre lang="en">{reason}</pre>}
          {report && <Addresses table={report.addresses} />}
          {grid && (
            <>
              {phone.value && <p class="soft">{t.sideways}</p>}
              <Table
                title={t.byMachine}
                hint={t.clickToWatch}
                table={grid.byMachine}
                isRunning={isRunning(check)}
              />
              <Legend grid={grid} />
            </>
          )}
          {check.phase !== 'trials' && <Answers check={check} />}
          {grid && <Table title={t.byGroup} table={grid.byGroup} isRunning={isRunning(check)} />}
          {report?.sections.map((section) => (
            <Caveats key={section.title} section={section} />
          ))}
          {lines.length > 0 && <pre lang="en">{lines.join('\n')}</pre>}
        </div>
        <div class="check-findings stack wide">
          <AppliedFixes check={check} />
          <Findings check={check} />
          <Files check={check} />
        </div>
      </div>
    </Modal>
  );
}

function Status({ check }: { readonly check: Check }): JSX.Element {
  const t = texts.value;
  const { phase, part, report, edited } = check;
  const activity = {
    trials: t.check.testing,
    findings: t.check.searching,
    done: undefined,
    failed: t.check.failed,
    cancelled: report === undefined ? t.check.cancelled : t.check.cancelledSearch,
  }[phase];
  const canRepeat = edited.length > 0 || phase === 'cancelled' || phase === 'failed';
  return (
    <div class="check-status">
      <div role="status">
        {report && (
          <p>
            <b class={report.verdict === 'held' ? '' : 'alarm'}>{report.headline[0]}</b> {report.headline[1]}
          </p>
        )}
        <p>{edited.length > 0 ? t.check.outdated : activity}</p>
      </div>
      {(canRepeat || isRunning(check)) && (
        <button
          type="button"
          class="button second"
          onClick={() => (canRepeat ? checkAgain(check) : cancelCheck())}
        >
          {canRepeat ? t.check.again : t.cancel}
        </button>
      )}
      {phase === 'trials' && <progress aria-label={activity} value={part ?? 0} />}
    </div>
  );
}

function Caveats({
  section: { title, lines, isBackground, isGuess },
}: {
  readonly section: Section;
}): JSX.Element {
  return (
    <details open={!isBackground}>
      <summary>{isGuess ? texts.value.check.assumed : title}</summary>
      <ul>
        {lines.map((line) => (
          <li key={line}>{line}</li>
        ))}
      </ul>
    </details>
  );
}
