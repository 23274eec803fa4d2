// The caveats of a verdict, as sections of a report.

import { caveatHeadings, caveatTexts } from '../sweep/caveat-text.ts';
import type { Caveat } from '../sweep/caveats.ts';
import { listed, type Section } from './content.ts';
import { sectionLines } from './text.ts';

export function caveatSections(caveats: readonly Caveat[] | undefined): readonly Section[] {
  return Object.entries(caveatHeadings).map(([kind, heading]) => listed(heading, caveatTexts(caveats, kind)));
}

export function caveatLines(caveats: readonly Caveat[]): readonly string[] {
  return caveatSections(caveats).flatMap(sectionLines);
}
