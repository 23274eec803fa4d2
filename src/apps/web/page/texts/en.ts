// The English texts of the page. Each value is a string or a function that builds one.

import { glossary } from '../../../../lab/explain/catalogue/en/glossary.ts';
import { networkLabels } from '../../../../lab/observe/catalogue/en/network.ts';
import { captions } from '../../../../tools/lessons/catalogue/en/captions.ts';
import { actionsTexts } from './en/actions.ts';
import { checkTexts } from './en/check.ts';
import { compareTexts } from './en/compare.ts';
import { diagramTexts } from './en/diagram.ts';
import { editorTexts } from './en/editor.ts';
import { headlineTexts } from './en/headline.ts';
import { network } from './en/network.ts';
import { pageTexts } from './en/page.ts';
import { propertyTexts } from './en/properties.ts';
import { raftTexts } from './en/raft.ts';
import { scenarios } from './en/scenarios.ts';
import { storyTexts } from './en/story.ts';
import { terminalTexts } from './en/terminal.ts';
import { timelineTexts } from './en/timeline.ts';
import { updateTexts } from './en/update.ts';
import { whatIfTexts } from './en/what-if.ts';
import { whyTexts } from './en/why.ts';

export const en = {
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
