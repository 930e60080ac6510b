// Package pack turns a roomy, plain state into the few words that tell it
// apart and back: the bits that a mask names are gathered, word by word, into
// a dense form. The mask is a state in which every bit is set that any state
// of the run may have, so the packing is lossless by construction, and a bit
// outside the mask is detected, never dropped.
//
// A Packer converts whole states. It uses PEXT and PDEP on processors where those
// instructions are fast, and multiplication elsewhere. Multiplication costs more
// per word, so a Delta applies it only to the words that an action changed.
// All implementations produce the same packed states, which saved runs contain.
//
// PEXT and PDEP (BMI2) are fast on Intel processors, and on AMD processors since Zen 3.
// GODEBUG=cpu.bmi2=off forces multiplication, and GODEBUG=cpu.all=off also disables AVX2.
// Tests compare the engine's assembly routines with equivalent Go code. They also reject
// assembly that mixes SSE and AVX instructions, because the mix stalls Intel processors.
package pack
