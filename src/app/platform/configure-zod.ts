import { config } from 'zod/mini';

/*
 * Zod tests whether it can generate code when the first schema is created, and the Content Security Policy
 * reports that test as a violation. Every entry point must therefore import this module first.
 */
config({ jitless: true });
