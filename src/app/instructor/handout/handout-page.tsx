import { useTranslation } from 'react-i18next';
import { z } from 'zod/mini';
import type { CompiledLevel } from '#levels';
import { BriefingContent } from '../../briefing/briefing-sections.tsx';
import { useCompiledLevelTitle } from '../../game/level-text.ts';
import { LoadingScreen } from '../../shell/loading-screen.tsx';
import { ClassUnavailablePage } from '../class-unavailable-page.tsx';
import { useInstructorQuery } from '../instructor-api.ts';

const responseSchema = z.object({ title: z.string(), levels: z.array(z.custom<CompiledLevel>()) });

/** The printable handouts or instructor notes for a class, a lab or every lab in a course. */
export function HandoutPage({
  classId,
  view,
}: {
  readonly classId: string;
  readonly view: 'handout' | 'notes';
}) {
  const { t } = useTranslation('handout');
  const { data, problem } = useInstructorQuery(`classes/${classId}/levels`, responseSchema);
  if (data === undefined)
    return problem === null ? <LoadingScreen /> : <ClassUnavailablePage problem={problem} />;
  return (
    <main className="app-page" id="main" tabIndex={-1}>
      <h1>{t(`title.${view}`, { title: data.title })}</h1>
      {data.levels.map((level) => (
        <Lab key={level.id} level={level} />
      ))}
    </main>
  );
}

function Lab({ level }: { readonly level: CompiledLevel }) {
  return (
    <article>
      <h2>{useCompiledLevelTitle(level)}</h2>
      <BriefingContent level={level} />
    </article>
  );
}
