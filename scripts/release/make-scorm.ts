// Records what a release's SCORM packages store in the LMS and in the browser.
import { join } from 'node:path';
import { readArguments, runRecorder } from './check-out.ts';

const [commit, folder] = readArguments('make-scorm');
await runRecorder(commit, 'scorm', join(folder, 'scorm'));
