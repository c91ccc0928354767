// Entry point of a thread that helps `sim items` to check questions.
import { parentPort, workerData } from 'node:worker_threads';
import { type QuestionQueue, workThrough } from './check-questions.ts';

parentPort?.postMessage(workThrough(workerData as QuestionQueue));
