/** Decides when a lesson allows previews. The preview in one step could give away the answer of a later step. */

interface Progress {
  lesson: { challenge: { allows_preview: boolean } | null }
  left: boolean
  isChallenge: boolean
  isFinished: boolean
}

export const allowsPreview = ({ lesson, left, isChallenge, isFinished }: Progress): boolean =>
  left || (isChallenge ? Boolean(lesson.challenge?.allows_preview) : isFinished)
