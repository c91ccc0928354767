import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { listColleagueMistakes } from '#domain/selectors';
import { i18n, selectTranslation } from '#i18n';
import { type CompiledLevel, type LevelText, withMistakeHints, withoutPendingFixes } from '#levels';
import { fillRunPlaceholders, getLevelActivity } from '#session';
import { CHALLENGE_DESIGN, toSandboxLevelId } from '../platform/routes/sandbox-ids.ts';
import { createAddressPlan } from './generated-address-plan.ts';

interface CacheEntry {
  /** The level text as JSON, with its placeholders unresolved. */
  readonly open: string;
  /** Parsed text, keyed by everything that it depends on. Views request it on every frame. */
  readonly filled: Map<string, LevelText>;
}

const cache = new WeakMap<LevelText, CacheEntry>();

/** Returns the localized title from the level itself, because a class's level may not be in the index. */
export function useCompiledLevelTitle({ id, texts }: CompiledLevel): Pick<LevelText, 'title' | 'lang'> {
  const { language } = useTranslation('app').i18n;
  return selectTranslation(texts, language) ?? { title: id };
}

/** A level that is built from a design has no written plan, so its setup steps supply the names and addresses. */
function withDesignPlan(text: LevelText, level: CompiledLevel, language: string): LevelText {
  if (!getLevelActivity(level).isGenerated && level.setup.levelId !== toSandboxLevelId(CHALLENGE_DESIGN))
    return text;
  return { ...text, plan: createAddressPlan(level, i18n.getFixedT(language, 'sandbox')) };
}

/** Lists the causes that have not occurred, and those that passed without a repair before a later outage began. */
function listInactiveCauseIds(world: World | null): readonly string[] {
  const causes = world?.goal.incident?.causes ?? [];
  const latest = Math.max(...causes.map(({ role, occurredAt }) => (role === 'root' && occurredAt) || 0));
  return causes.flatMap(({ id, fixed, occurredAt }) =>
    occurredAt === null || (fixed.length === 0 && occurredAt < latest) ? id : [],
  );
}

/** Returns the level's text in `language`, falling back to English. `world` supplies placeholder values. */
export function getLocalizedLevelText(
  level: CompiledLevel,
  language: string,
  world: World | null = null,
): LevelText | null {
  const found = selectTranslation(level.texts, language) ?? null;
  if (found === null) return null;
  const { open, filled } = cache.get(found) ?? { open: JSON.stringify(found), filled: new Map() };
  cache.set(found, { open, filled });
  const json = fillRunPlaceholders(open, world);
  const pending = listInactiveCauseIds(world);
  const mistakes = world === null ? [] : listColleagueMistakes(world).filter((one) => !one.isCorrected);
  const key = `${language}${pending}${JSON.stringify(mistakes)}${json}`;
  const text =
    filled.get(key) ??
    withMistakeHints(
      withoutPendingFixes(withDesignPlan(JSON.parse(json), level, language), pending),
      mistakes,
    );
  filled.set(key, text);
  return text;
}

/** The labels of the briefing's paragraphs that are not part of the request, in each content language. */
const BACKGROUND = /^(Advice|Concept|Tools|Hinweise?|Konzept):/;

/** Separates the job, as it would arrive at work, from the advice that a guided run adds. */
export function splitBriefing(text: LevelText | null) {
  const paragraphs = text?.briefing ?? [];
  return {
    request: paragraphs.filter((one) => !BACKGROUND.test(one)),
    background: paragraphs.filter((one) => BACKGROUND.test(one)),
  };
}
