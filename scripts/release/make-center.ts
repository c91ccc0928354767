// Records what a release stores in a training center: the class database with its classes, exams, courses and LTI
// links, a backup, a course archive, exam evidence and a browser profile.
import { readArguments, runRecorder } from './check-out.ts';

const [commit, folder] = readArguments('make-center');
await runRecorder(commit, 'center', folder);
