import { z } from 'zod/mini';
import type { HostedExamResult } from '#exam';
import type { CompiledLevel } from '#levels';
import { outline } from '#schema';

/** A query parameter that is set if it is present, whatever its value. */
export const queryFlag = z.optional(z.unknown());

export const levelOutline = outline<CompiledLevel>({
  id: z.string(),
  hash: z.string(),
  objectives: z.array(z.unknown()),
});

export const examResultSchema = outline<HostedExamResult<CompiledLevel>>({ evidence: z.object({}) });
