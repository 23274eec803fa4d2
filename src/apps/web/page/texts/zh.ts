// The Chinese texts of the page. The output of docker and `lab` stays in English.

import { glossary } from '../../../../lab/explain/catalogue/zh/glossary.ts';
import { networkLabels } from '../../../../lab/observe/catalogue/zh/network.ts';
import { captions } from '../../../../tools/lessons/catalogue/zh/captions.ts';
import type { Texts } from './texts.ts';
import { actionsTexts } from './zh/actions.ts';
import { checkTexts } from './zh/check.ts';
import { compareTexts } from './zh/compare.ts';
import { diagramTexts } from './zh/diagram.ts';
import { editorTexts } from './zh/editor.ts';
import { headlineTexts } from './zh/headline.ts';
import { network } from './zh/network.ts';
import { pageTexts } from './zh/page.ts';
import { propertyTexts } from './zh/properties.ts';
import { raftTexts } from './zh/raft.ts';
import { scenarios } from './zh/scenarios.ts';
import { storyTexts } from './zh/story.ts';
import { terminalTexts } from './zh/terminal.ts';
import { timelineTexts } from './zh/timeline.ts';
import { updateTexts } from './zh/update.ts';
import { whatIfTexts } from './zh/what-if.ts';
import { whyTexts } from './zh/why.ts';

export const zh: Texts = {
  ...pageTexts,
  glossary,
  ...editorTexts,
  check: checkTexts,
  ...headlineTexts,
  ...diagramTexts,
  ...raftTexts,
  ...updateTexts,
  network,
  networkLabels,
  scenarios,
  ...timelineTexts,
  ...storyTexts,
  ...propertyTexts,
  ...actionsTexts,
  ...compareTexts,
  ...whyTexts,
  ...whatIfTexts,
  ...terminalTexts,
  captions,
};
