// The auditor: it generates a workload, collects what swarmlab says about it, and checks each claim by an experiment.
// docs/dev/auditor.md describes it.

import type { Audit } from './checks/phases.ts';
import { Experiments, hostOfWeb } from './experiments.ts';
import { Findings } from './findings.ts';
import { auditAdvice } from './front-ends/advice.ts';
import { auditCampaign, auditCaveats, auditStackCheck } from './front-ends/commands.ts';
import { auditExplanation } from './front-ends/explain.ts';
import { auditFailedScript } from './front-ends/failed-script.ts';
import { auditFix, campaignOn, runOf } from './front-ends/fixes.ts';
import { auditMeasurement, auditReport } from './front-ends/reports.ts';
import { auditSubjects } from './front-ends/subjects.ts';
import { generateHistory } from './history.ts';
import { generateIncident, type Incident, lastSecond } from './incident.ts';
import { type Ending, repeatScript } from './script.ts';

interface FrontEnd {
  /** Returns what swarmlab has said. */
  readonly audit: (audit: Audit) => Promise<string>;
  /** Absent if that text has its own input. */
  readonly endingOf?: (incident: Incident) => Ending;
  /** It audits one workload in this many. Default: all. */
  readonly every?: number;
  /** The same, in an audit of only fixes and advice. Default: none. */
  readonly everyAmongFixes?: number;
}

export const frontEnds = {
  'explain at the end': {
    audit: (audit) => auditExplanation(audit, lastSecond),
    endingOf: () => ({ until: lastSecond }),
  },
  'explain early': {
    audit: (audit) => auditExplanation(audit, audit.incident.asked),
    endingOf: ({ asked }) => ({ until: asked }),
  },
  report: { audit: auditReport, endingOf: () => ({ observer: 'property', until: lastSecond }) },
  measurement: {
    audit: auditMeasurement,
    endingOf: () => ({ observer: 'measure', until: lastSecond }),
    every: 2,
  },
  campaign: { audit: auditCampaign, endingOf: () => ({ observer: 'property', until: 0 }), every: 13 },
  'fix of a run': {
    audit: (audit) => auditFix(audit.findings, runOf(audit.incident)),
    every: 4,
    everyAmongFixes: 1,
  },
  'fix of a campaign': {
    audit: (audit) => auditFix(audit.findings, campaignOn(audit.incident)),
    every: 47,
    everyAmongFixes: 47,
  },
  advice: { audit: auditAdvice, every: 4, everyAmongFixes: 1 },
  subjects: { audit: ({ findings, incident }) => auditSubjects(findings, generateHistory(incident.seed)) },
  'failed script': {
    audit: ({ findings, incident }) => auditFailedScript(findings, generateHistory(incident.seed)),
  },
  caveats: { audit: auditCaveats, every: 17 },
  'stack check': { audit: auditStackCheck, every: 19 },
} satisfies Readonly<Record<string, FrontEnd>>;

export interface Result {
  readonly findings: Findings;
  /** What swarmlab has said. */
  readonly said: string;
  /** The false claims or the silence, what was said, and a script that repeats it. */
  readonly text: string;
}

export async function auditWith(
  { audit, endingOf }: FrontEnd,
  incident: Incident,
  experiments = new Experiments(),
): Promise<Result> {
  const findings = new Findings();
  const said = await audit({ incident, experiments, findings }).catch((error: unknown) => {
    // One workload must not end a run of hundreds, and it must not pass either.
    findings.falseClaims.push(`no answer: ${String(error)}`);
    return '';
  });
  const script = endingOf ? repeatScript(incident, endingOf(incident)) : '';
  return {
    findings,
    said,
    text: [...findings.falseClaims, findings.silence ?? '', said, script].filter(Boolean).join('\n'),
  };
}

/** The results of one generated workload, by front end. */
export async function auditWorkload(
  seed: number,
  isOnlyFixes: boolean,
): Promise<{ readonly incident: Incident; readonly results: ReadonlyMap<string, Result> }> {
  const incident = await generateIncident(seed, hostOfWeb, isOnlyFixes);
  const experiments = new Experiments();
  const results = new Map<string, Result>();
  for (const [name, frontEnd] of Object.entries<FrontEnd>(frontEnds)) {
    const every = isOnlyFixes ? frontEnd.everyAmongFixes : (frontEnd.every ?? 1);
    if (every !== undefined && seed % every === 0)
      results.set(name, await auditWith(frontEnd, incident, experiments));
  }
  return { incident, results };
}
