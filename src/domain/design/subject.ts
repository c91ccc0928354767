import type { Subject } from '../core/subject.ts';
import { submitDesign, testDesign } from './commands/attempts.ts';
import { copyCabling } from './commands/copy-cabling.ts';
import { loadDesign } from './commands/load-design.ts';
import { returnPart } from './commands/return-part.ts';
import { setDesignSheet } from './commands/set-design-sheet.ts';

/** The editing and submission of a design in a design challenge. */
export const designSubject = {
  commands: {
    returnPart,
    copyCabling,
    setDesignSheet,
    loadDesign,
    testDesign,
    submitDesign,
  },
} satisfies Subject;
