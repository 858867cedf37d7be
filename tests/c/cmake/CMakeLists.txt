# A test project that uses copartition the way a user would. It gets the library with
# add_subdirectory, FetchContent or find_package, and links both the shared and the static library.

cmake_minimum_required(VERSION 4.4)
project(place_key C)

if(CHECKOUT)
  add_subdirectory("${CHECKOUT}" copartition)
elseif(URL)
  include(FetchContent)
  FetchContent_Declare(copartition GIT_REPOSITORY "${URL}" GIT_TAG "${COMMIT}")
  FetchContent_MakeAvailable(copartition)
else()
  find_package(copartition 0.4.1 CONFIG REQUIRED)
endif()

add_executable(place_key_shared ../../../examples/c/place_key.c)
target_link_libraries(place_key_shared PRIVATE copartition::copartition)

add_executable(place_key_static ../../../examples/c/place_key.c)
target_link_libraries(place_key_static PRIVATE copartition::static)

add_library(plugin MODULE plugin.c)
target_link_libraries(plugin PRIVATE copartition::static)
