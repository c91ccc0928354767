import type { Gradebook, GradebookCell } from '#classroom';
import { i18n, t } from '#i18n';
import { formatLabName } from '../../class/lab-result.tsx';
import { USER_MS_PER_MINUTE } from '../../shell/user-minutes.ts';
import { formatDiagnosisGrade } from '../diagnosis-text.ts';
import { formatCsv } from '../results.ts';

const COLUMNS = ['points', 'medal', 'lost', 'diagnosis', 'hints', 'attempts'] as const;

/** Returns the values of `COLUMNS`. Without a graded attempt they are empty, because 0 would read as a result. */
function listFigures(cell: GradebookCell | null | undefined): readonly (string | number)[] {
  const counted = cell?.counted;
  if (cell == null || counted?.score == null || counted.row === null) return COLUMNS.map(() => '');
  const { points, medal } = counted.score;
  return [
    points,
    t(`app:medal.${medal}`),
    Math.round(counted.row.lostUserMs / USER_MS_PER_MINUTE),
    formatDiagnosisGrade(counted),
    counted.hints,
    cell.attempts.length,
  ];
}

/** Formats a gradebook as CSV, with one row per trainee and lab. It omits the personal codes. */
export function formatGradebookCsv({ labs, rows }: Pick<Gradebook, 'labs' | 'rows'>): string {
  const header = (['name', 'lab', 'level', ...COLUMNS] as const).map((column) =>
    t(`class:course.col.${column}`),
  );
  const lines = rows
    .toSorted((a, b) => a.name.localeCompare(b.name, i18n.language))
    .flatMap(({ name, cells }) =>
      labs.map((lab, index) => [name, formatLabName(lab, index), lab.levelId, ...listFigures(cells[index])]),
    );
  return formatCsv([header, ...lines]);
}
