import type { Namespace } from './resources.ts';

/**
 * Part of the texts that travels together: `shell` for title and course map, `consoles` for the screens of the servers,
 * `practice` for questions and exams, `class` for classrooms and learning platforms, `editor` for where levels are written, `handbook` for its pages, `game` for everything else.
 */
export type TextPart = 'practice' | 'shell' | 'game' | 'consoles' | 'class' | 'editor' | 'handbook';

/** The part in which each file of texts travels. */
export const partOf = {
  common: 'shell',
  ui: 'shell',
  app: 'shell',
  audio: 'game',
  coach: 'game',
  commands: 'game',
  debrief: 'game',
  editor: 'editor',
  events: 'game',
  'levels-schema': 'game',
  rack: 'game',
  reasons: 'game',
  room: 'game',
  class: 'class',
  lesson: 'class',
  lms: 'class',
  practice: 'practice',
  exam: 'practice',
  handbook: 'handbook',
  'cluster-log': 'consoles',
  'consoles-backup': 'consoles',
  'consoles-cluadmin': 'consoles',
  'consoles-exchange': 'consoles',
  'consoles-goexchange': 'consoles',
  'consoles-nlb': 'consoles',
  'consoles-esm': 'consoles',
  'consoles-prompt': 'consoles',
  'consoles-services': 'consoles',
  'consoles-task-manager': 'consoles',
  'consoles-windows': 'consoles',
  'event-reference': 'consoles',
} as const satisfies Readonly<Record<Namespace, TextPart>>;
