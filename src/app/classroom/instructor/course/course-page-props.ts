import type { Gradebook } from '#classroom';
import type { SendChange } from '../data/instructor-api.ts';

export interface CoursePageProps {
  readonly gradebook: Gradebook;
  readonly send: SendChange;
}
