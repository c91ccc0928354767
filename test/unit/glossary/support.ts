import { readdirSync } from 'node:fs';

export const levelIds: readonly string[] = readdirSync('levels').filter((name) => /^\d/.test(name));
