// The list of included scenarios, and the chapters of one.

import { chapterTexts } from '../../../../../tools/chapters/catalogue/en/chapters.ts';

export const scenarios = {
  title: 'Scenarios',
  about: 'Each scenario shows one behaviour of a swarm, chapter by chapter.',
  loading: 'Loading the scenarios…',
  recording: (name: string): string => `Simulating ${name}…`,
  notRecorded: (reason: string): string => `This scenario failed, which is a bug in swarmlab: ${reason}`,
  notLoaded: 'The download failed. Check your connection, and try again.',
  chapters: 'Chapters',
  howToStart: 'Press Next to play the first chapter.',
  position: (chapter: number, total: number): string =>
    chapter === 0 ? 'Start' : `Chapter ${chapter} of ${total}`,
  back: 'Back',
  next: 'Next',
  nextScenario: 'Next scenario',
  watchTour: 'Watch the tour',
  toLessons: 'Go on to the lessons',
  more: 'More scenarios',
  own: 'Your scenarios',
  resume: 'Back to the scenario',
  takeOver: 'To take over from here, type a command or click a machine.',
  raftLogs: 'The logs of the Raft nodes',
  generated: chapterTexts,
};
