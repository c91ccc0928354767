import { layOutAllStatecharts } from './statecharts/lay-out-all.ts';
import { writeJsonByLine } from './write-json-by-line.ts';

/** Generates the inspector's diagrams, which take too long to lay out in every build. A test checks them. */
writeJsonByLine('src/app/play/inspector/statecharts.generated.json', await layOutAllStatecharts());
