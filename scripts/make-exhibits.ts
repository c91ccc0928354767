import { simulateBuiltInExhibits } from './exhibits/simulate-exhibits.ts';
import { writeJsonByLine } from './write-json-by-line.ts';

/** Generates the questions' text exhibits, which take too long to simulate in every build. A test checks them. */
writeJsonByLine('src/courseware/questions/exhibits.generated.json', simulateBuiltInExhibits());
